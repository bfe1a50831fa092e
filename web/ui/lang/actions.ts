import { say } from "./lang.ts";

/** Texts for the action buttons below the stage. */
export const words = {
  title: say("What you can do"),
  key: say("Key"),
  value: say("Value"),
  send: say("Send|record"),
  show: say("Show|menu"),
  more: say("More to try"),
  view: say("View"),
  views: {
    topic: [say("Topic|view"), say("Where does a record go, and who reads it?")],
    brokers: [say("Brokers|view"), say("Where are the copies, and what happens when a broker dies?")],
  } as const,
  add: say("Add|menu"),
  addBroker: say("Add a broker"),
  brokerHint: say("It starts empty. New topics and reassignments give it partitions."),
  consumerHint: say("It joins the group, like the other members."),
  forms: {
    send: say("Send a record…"),
    producer: say("Add a producer…"),
    topic: say("Add a topic…"),
    consumer: say("Add a consumer with other settings…"),
  },
  addConsumer: say("Add a consumer"),
  crash: (name: string) => say("Crash {0}", name),
  thaw: (name: string) => say("Let {0} go on", name),
  startAgain: (name: string) => say("Start {0} again", name),
  letFlow: say("Keep records coming"),
  pause: (producers: number) => (producers === 1 ? say("Pause the producer") : say("Pause the producers")),
  resume: (producers: number) => (producers === 1 ? say("Resume the producer") : say("Resume the producers")),
  startBroker: (id: number) => say("Start broker {0}", id),
  mendNetwork: say("Repair the network|inspector"),
  crashBroker: (id: number) => say("Crash broker {0}", id),
};
