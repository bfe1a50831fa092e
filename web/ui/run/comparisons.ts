// Preset comparisons. Both runs execute the same script, except for the setting that `compare set` changes in the
// second run.

import { count, duration } from "../common/format.ts";
import { words } from "../lang/compare.ts";
import type { Difference } from "../source/frame.ts";

export interface Pair {
  id: string;
  title: string;
  why: string;
  script: string;
}

const consumer = "group.protocol=consumer process=150ms auto.offset.reset=earliest";
const slow = "group.protocol=classic process=5s max.poll.records=2 auto.offset.reset=earliest";
const quick = "group.protocol=classic process=20ms auto.offset.reset=earliest";

// Only a member of the classic protocol can set its own session timeout.
const classic =
  "group.protocol=classic process=150ms session.timeout.ms=6s heartbeat.interval.ms=2s auto.offset.reset=earliest";

export const pairs: Pair[] = [
  {
    id: "protocol",
    title: words.protocol,
    why: words.protocolWhy,
    script: `clear
cluster group.consumer.heartbeat.interval.ms=1s
link latency=200ms
compare set group.protocol=consumer
topic create orders partitions=4
producer add p1 topic=orders rate=8/s keys=truck-10..truck-21 values=tea,pie,egg,jam
consumer add c1 group=billing topics=orders ${quick}
consumer add c2 group=billing topics=orders ${slow}
advance 12s
consumer add c3 group=billing topics=orders ${quick}
play`,
  },
  {
    id: "acks",
    title: words.acks,
    why: words.acksWhy,
    script: `clear
cluster brokers=3 latency=60ms
link latency=300ms
topic create orders partitions=1 replication=3
compare set acks=all
producer add p1 topic=orders rate=4/s keys=ann,dan,mia,ray,gus,bob values=tea,pie,egg,jam acks=1 max.in.flight.requests.per.connection=1
consumer add c1 group=billing topics=orders ${consumer}
advance 6s
link cut 101 102
link cut 101 103
advance 3s
broker crash 101
play`,
  },
  {
    id: "commit",
    title: words.commit,
    why: words.commitWhy,
    script: `clear
cluster group.consumer.session.timeout.ms=6s group.consumer.heartbeat.interval.ms=2s
link latency=200ms
compare set commit=after
topic create orders partitions=2
producer add p1 topic=orders rate=5/s keys=ann,dan,mia,ray,gus,bob values=tea,pie,egg,jam
consumer add c1 group=billing topics=orders ${consumer.replace("150ms", "400ms")} max.poll.records=10 commit=before
consumer add c2 group=billing topics=orders ${consumer.replace("150ms", "400ms")} max.poll.records=10 commit=before
advance 9s
consumer crash c1
play`,
  },
  {
    id: "session",
    title: words.session,
    why: words.sessionWhy,
    script: `clear
link latency=200ms
compare set session.timeout.ms=30s
topic create orders partitions=4
producer add p1 topic=orders rate=4/s keys=ann,dan,mia,ray,gus,bob values=tea,pie,egg,jam
consumer add c1 group=billing topics=orders ${classic}
consumer add c2 group=billing topics=orders ${classic}
advance 8s
consumer crash c1
play`,
  },
];

/** The statistics that stand above every comparison. A choice among them would declare a winner. */
const always = [
  { name: "lost", label: words.lost, format: count },
  { name: "duplicated", label: words.twice, format: count },
  { name: "lag of all groups", label: words.lag, format: count },
  { name: "ms without a reader, over all partitions", label: words.unread, format: duration },
];

/** Returns the statistics that stand above the two runs. */
export const keyFigures = (figures: Difference[]) =>
  always.flatMap((one) => figures.filter((f) => f.name === one.name).map((f) => ({ ...f, ...one })));
