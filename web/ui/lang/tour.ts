import { say } from "./lang.ts";

/**
 * Texts for the first view and the tour. A Kafka term between asterisks is shown in bold: that sentence introduces
 * the term. No text of an earlier step may use the term.
 */
export const words = {
  order: say("Your order"),
  example: say("cake"),
  // The keys of the shop once it has two partitions. A repeated key is sent more often.
  allGoods: say("tea,pie,fig,egg,egg,corn,corn"),
  send: say("Send your order"),
  whole: say("Know Kafka? The whole playground"),

  arrive: say("New orders arrive on the right. The program billing reads them, one by one."),
  aboutKafka: say("Kafka, the program that keeps this list, does not remove an order when it is read."),

  isIn: (order: string, before: number) =>
    before === 1
      ? say("Your {0} is in the list. billing gets to it after 1 other order.", order)
      : say("Your {0} is in the list. billing gets to it after {1} other orders.", order, before),
  isBeingRead: (order: string) => say("billing reads your {0} now.", order),
  wasRead: (order: string) =>
    say("billing has read your {0}. It stays in the list, for others to read.", order),
  aboutRecord: say("Kafka calls each entry in the list a *record*."),
  tooSlow: say("The shop is busier now, and billing is too slow."),
  addReader: say("Add a second reader"),

  idle: say("Your second reader, c2, is idle: only one billing reader can use this line."),
  aboutConsumer: say(
    "This rule keeps the orders in sequence. Kafka calls a reader a *consumer*, and a line a *partition*.",
  ),
  needsPartition: say("So c2 needs a partition of its own."),
  addPartition: say("Add a partition"),

  assigning: say("The second partition is ready. Kafka gives it to c2."),
  shared: say("c1 and c2 share the work now: each reads one partition."),
  aboutKey: say(
    "New orders are divided by their *key*, the word on them. Older orders stay where they are: Kafka never moves a record.",
  ),
  auditWants: say("Another program, audit, wants all orders, too."),
  addAudit: say("Add audit"),

  grown: say("audit reads all orders again. Reading takes nothing away."),
  aboutGroup: say(
    "billing and audit are two *consumer groups*. Each *commits* how far it has read, and the rest is its *lag*. The small numbers are *offsets*, and the whole list is a *topic*.",
  ),

  // Labels on the stage.
  list: say("a shop's list, kept by Kafka"),
  partition: (n: number) => say("partition {0}", n),
  read: say("read, and still here"),
  readShort: say("read|already"),
  readsThis: say("reads this"),
  reads: say("reads"),
  readsEarlier: (reader: string) => say("← {0} reads an earlier order", reader),
  waiting: (n: number) => say("{0} still waiting", n),
  stillWaiting: say("waiting|records"),
  your: (order: string) => say("your {0}", order),
  goesHere: say("goes here"),
  yours: say("yours"),
  consumers: say("2 consumers"),
  readsLine: say("reads this line"),
  readsPartition: (n: number) => say("reads partition {0}", n),
  hasNoLine: say("idle: has no line"),
  describe: (reader: string, read: number, waiting: number) =>
    say("A line of orders. {0} has read {1}, and {2} more are in the line.", reader, read, waiting),
};
