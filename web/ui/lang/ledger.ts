import { pick } from "./lang.ts";

/** Texts for the ledger, which shows what happened to every record. */
export const words = pick("ledger", {
  title: "What happened to every record",
  allWell: "Nothing lost, nothing twice, everything in order.",
  cannotTell: "Cannot tell whether every record was processed exactly once.",
  knownOnly: "The numbers count only what is known.",
  older: "Only the newest cases are listed. The numbers above count all of them.",
  sent: "sent",
  acked: "acknowledged",
  failed: "given up",
  lost: "lost",
  skipped: "skipped",
  twice: "twice",
  disordered: "out of order",
  recordsLost: (records: string) => `${records} lost`,
  recordsSkipped: (records: string) => `${records} skipped`,
  outOfOrder: (n: string) => `${n} out of order`,
  verdicts: {
    lost: "lost",
    skipped: "skipped",
    duplicated: "duplicated",
    disordered: "disordered",
  } as Record<string, string>,
  aRecord: "a record",
  told: (records: string, partition: string, offset: number, verdict: string, who: string) =>
    `${records} of ${partition} from offset ${offset}: ${verdict}${who ? ` (${who})` : ""}.`,
  permittedBy: "Can happen with",
  why: "Why?",
});
