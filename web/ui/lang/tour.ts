import { say } from "./lang.ts";

/**
 * Texts for the tour on the home page. A Kafka term between asterisks is shown in bold: that sentence introduces
 * the term. No text of an earlier step may use the term.
 */
export const words = {
  name: say("Your name"),
  order: say("Your order"),
  send: say("Send your order"),

  arrive: say("The shop adds each order to a list. Heron bills them, one by one."),
  aboutKafka: say(
    "Kafka keeps this list, so that several programs can read the same orders, each at its own pace.",
  ),

  isIn: (order: string) => say("Your {0} is in the list. It waits until Heron gets to it.", order),
  isBeingRead: (order: string) => say("Heron bills your {0} now.", order),
  wasRead: (order: string) =>
    say("Heron has billed your {0}. It stays in the list, for others to read.", order),
  aboutRecord: say(
    "Kafka calls each box in the list a *record*. A box gets Heron's colour when Heron has billed it.",
  ),
  tooSlow: say("Orders come faster now, and Heron is too slow."),
  addReader: say("Add a second reader"),

  idle: say("Lynx is idle: only one billing program at a time reads this list."),
  aboutConsumer: say(
    "This rule keeps the bills in sequence. Kafka calls a reading program a *consumer*, and such a list a *partition*.",
  ),
  needsPartition: say("So Lynx needs a partition of its own."),
  addPartition: say("Add a partition"),

  assigning: say("The second partition is ready. Kafka gives it to Lynx."),
  shared: say("Heron and Lynx share the work now: each reads one partition."),
  aboutKey: say(
    "The *key* of a new order, here the customer's name, picks its partition: ann and bob go to Heron, dan and kim to Lynx. Older orders stay where they are.",
  ),
  auditWants: say("Another program, audit, wants all orders, too."),
  addAudit: say("Add audit"),

  readsAgain: say("Otter reads all orders again, for audit. Reading takes nothing away."),
  aboutGroup: say(
    "billing and audit are two *consumer groups*. Each group gets every order, and a line below each row shows how far it is. Both partitions together are one *topic*.",
  ),
  knowsEnough: say("That was the first minute. Twelve short lessons explain the rest."),
  beginCourse: say("Begin the course"),
};
