import { say } from "./lang.ts";

/**
 * Texts for the first view and the tour. A Kafka term between asterisks is shown in bold: that sentence introduces
 * the term. No text of an earlier step may use the term.
 */
export const words = {
  order: say("Your order"),
  example: say("cake"),
  // The keys of the shop (page.TourScript) that stay in partition 0, and the keys that move to partition 1.
  stayingKeys: say("tea,pie"),
  movingKeys: say("egg,rice"),
  send: say("Send your order"),
  whole: say("Know Kafka? The whole playground"),

  arrive: say("New orders arrive on the right. The program billing reads them, one by one."),
  aboutKafka: say(
    "Kafka, the program that keeps this list, lets many programs read the same orders, each at its own pace.",
  ),

  isIn: (order: string) => say("Your {0} is in the list. It waits until billing gets to it.", order),
  isBeingRead: (order: string) => say("billing reads your {0} now.", order),
  wasRead: (order: string) =>
    say("billing has read your {0}. It stays in the list, for others to read.", order),
  aboutRecord: say("Kafka calls each entry in the list a *record*."),
  tooSlow: say("Many people want tea and pie now, and billing is too slow."),
  addReader: say("Add a second reader"),

  idle: say("Your second reader, c2, is idle: only one billing reader can use this list."),
  aboutConsumer: say(
    "Other programs may read it, but within billing this rule keeps the orders in sequence. Kafka calls a reader a *consumer*, and such a list a *partition*.",
  ),
  needsPartition: say("So c2 needs a partition of its own."),
  addPartition: say("Add a partition"),

  assigning: say("The second partition is ready. Kafka gives it to c2."),
  shared: say("c1 and c2 share the work now: each reads one partition."),
  aboutKey: say(
    "New orders are divided by their *key*, the word on them: tea and pie go to c1, egg and rice to c2. So all teas stay in sequence. Older orders stay where they are: Kafka never moves a record.",
  ),
  auditWants: say("Another program, audit, wants all orders, too."),
  addAudit: say("Add audit"),

  readsAgain: say("audit reads all orders again, from the first one. Reading takes nothing away."),
  aboutGroup: say(
    "billing and audit are two *consumer groups*, and each group gets every order. Pale still means read by billing. Both partitions together are one *topic*.",
  ),
  knowsEnough: say("That is the core of Kafka."),
  showAll: say("Show all controls"),

  grown: say("This is the whole playground. Try any button: it is only a model."),
  aboutMarks: say(
    "Lines replace the pale colour here. A group reads at its diamond. At its bar it has *committed*: told Kafka that it is done up to there. The records after the bar are its *lag*.",
  ),

  // Labels on the stage.
  list: say("a shop's list, kept by Kafka"),
  partition: (n: number) => say("partition {0}", n),
  read: say("already read, and still here"),
  readShort: say("already read"),
  readsThis: say("reads this"),
  reads: say("reads"),
  isHere: say("is here"),
  readsEarlier: (reader: string) => say("← {0} reads an earlier order", reader),
  waiting: (n: number) => say("{0} still waiting", n),
  stillWaiting: say("waiting|records"),
  your: (order: string) => say("your {0}", order),
  goesHere: say("goes here"),
  yours: say("yours"),
  consumers: (n: number) => (n === 1 ? say("1 consumer") : say("{0} consumers", n)),
  readsList: say("reads this list"),
  readsBoth: say("reads both partitions"),
  readsPartition: (n: number) => say("reads partition {0}", n),
  hasNoList: say("idle: has no list"),
  describe: (reader: string, read: number, waiting: number) =>
    say("A list of orders. {0} has read {1} of them, and has {2} left.", reader, read, waiting),
};
