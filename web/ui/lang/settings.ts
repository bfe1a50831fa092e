import { say } from "./lang.ts";

/** Texts for the settings drawer. */
export const words = {
  whose: say("Whose settings"),
  kinds: { producer: say("Producer"), consumer: say("Consumer"), topic: say("Topic"), broker: say("Broker") },
  of: say("Of"),
  all: say("all brokers"),
  search: say("Search"),
  changedOnly: (n: number) => say("only what is changed ({0})", n),
  nobody: say("None exists yet."),
  none: say("No setting of that name."),
  newProcess: say("A client reads its settings when it starts, so a change here restarts it."),
  application: say("Your application, no Kafka settings"),
  empty: say("(empty)"),
  changed: say("changed"),
  standard: (value: string) => say("default {0}", value),
  locked: say("read-only while it runs"),
  reset: say("Reset"),
  compare: (value: string) => say("Compare with {0}", value),
  resetOf: (name: string) => say("Reset {0} to its default", name),
};
