import frameBytes from "../../../engine/explain/frame/testdata/frame.bin";
import seatBytes from "../../../engine/explain/frame/testdata/seat.bin";
import {
  CellKind,
  type Frame,
  type Member,
  MemberKind,
  MemberState,
  ReplicaState,
  type Seat,
  type Trouble,
} from "../source/frame.ts";
import { FrameReader } from "../source/frame-reader.ts";

// Sample frames that tests modify as needed. They are based on data that the Go code encoded, so they include any
// newly added field.

/** Returns an active group member that owns one partition. */
export function member(change: Partial<Member> = {}): Member {
  return {
    ...new FrameReader().frame(frameBytes).groups[0]!.members[0]!,
    name: "c1",
    id: "c1-1",
    instance: "",
    kind: MemberKind.sim,
    state: MemberState.active,
    status: "",
    settings: "group=billing topics=orders process=200ms",
    chips: [{ topic: 0, partition: 0, paused: false }],
    revoking: [],
    ...change,
  };
}

/** Returns a cluster problem without texts. */
export function trouble(change: Partial<Trouble> = {}): Trouble {
  return {
    since: 0,
    view: "topic",
    text: "",
    follows: "",
    outlook: "",
    harms: false,
    ...change,
  };
}

/**
 * Returns a frame with one topic of two partitions, ten records each. The only member of the only group owns
 * partition 0 and has committed offset 4.
 */
export function cluster(): Frame {
  const frame = new FrameReader().frame(frameBytes);
  const [leader] = frame.logs[0]!.replicas;
  const end = { leo: 10, hw: 10 };
  const log = {
    ...frame.logs[0]!,
    ...end,
    lso: 10,
    topic: 0,
    leader: 101,
    ranges: [],
    logStart: 0,
    first: 0,
    replicas: [{ ...leader!, ...end, broker: 101, state: ReplicaState.leads, inSync: true, diverged: -1 }],
  };
  const cells = () => Array.from({ length: 10 }, () => ({ kind: CellKind.record }));
  return {
    ...frame,
    topics: [{ ...frame.topics[0]!, name: "orders", partitions: 2, inView: true }],
    producers: [],
    logs: [0, 1].map((partition) => ({ ...log, partition, cells: cells() })),
    groups: [{ ...frame.groups[0]!, name: "billing", kind: "Consumer", lag: 6, members: [member()] }],
    marks: [
      {
        ...frame.marks[0]!,
        log: 0,
        group: 0,
        member: 0,
        committed: 4,
        position: 4,
        processed: 4,
        lag: 6,
        reached: 4,
      },
    ],
    flights: [],
    answers: [],
    goals: [],
    compared: "",
  };
}

/** Returns the state of a seat that owns one partition. */
export function seat(change: Partial<Seat> = {}): Seat {
  const sample = new FrameReader().seat(seatBytes);
  return {
    ...sample,
    name: "mia",
    room: "main",
    group: "billing",
    state: MemberState.active,
    online: true,
    waiting: false,
    polling: true,
    partitions: ["orders-1, lag 2"],
    ...change,
  };
}
