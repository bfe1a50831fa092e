import { pick } from "./lang.ts";

const times = (n: number): string => (n === 1 ? "once" : n === 2 ? "twice" : `${n} times`);
const records = (n: number): string => (n === 1 ? "1 record" : `${n} records`);

/** Texts for the goals that users must reach. */
export const words = pick("goals", {
  title: "Goals",
  reached: "Reached:",
  open: "Not yet:",

  // Texts that say what is still missing for a goal. Each is shown below the goal's own description.
  absent: (kind: string, name: string) => `There is no ${kind} ${name} yet.`,
  notRead: "Not read yet.",
  readSoFar: (n: number) => `Read ${times(n)} so far.`,
  doneOften: (n: number) => `Done ${times(n)}.`,
  recordsOf: (n: number, all: number) => `${n} of ${records(all)} so far.`,
  noCopy: "No copy yet.",
  membersOf: (n: number, all: number) => `${n} of ${all} members so far.`,
  stillMembers: (n: number) => `The group still has ${n} members.`,
  partitionsOf: (n: number, all: number) => `${n} of ${all} partitions so far.`,
  idle: (n: number) => (n === 1 ? "1 member has no partition." : `${n} members have no partition.`),
  nothingCommitted: "Nothing is committed yet.",
  committed: (n: number, goal: number) => `The committed offset is ${n}, and not ${goal} yet.`,
  waits: (time: string) => `${time} now.`,
  behind: (n: number) => `${records(n)} behind.`,
  lost: (n: number, more: boolean) => `${n}${more ? " more" : ""} ${n === 1 ? "is" : "are"} lost.`,
  repeated: (n: number, more: boolean) => `${n}${more ? " more" : ""} came twice.`,
  overtook: (n: number) => `${n} more overtook an earlier one.`,
  down: "It is down.",
  sharing: "The group is rebalancing.",
  uses: (name: string) => `It still uses ${name}.`,
  nobodyLeads: "It has no leader.",
  leads: (name: string) => `${name} is its leader now.`,
  noRecord: "There is no such record yet.",
  stillThere: "Such a record is still there.",
  newestIn: (partition: string) => `The newest one is in partition ${partition}.`,
  other: (name: string, is: string, sign: string, goal: string) =>
    `${name} is ${is}, and should be ${{ "<": "at most ", ">": "at least ", "!": "something else than " }[sign] ?? ""}${goal}.`,
});
