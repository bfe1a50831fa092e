import { say } from "./lang.ts";

/** Texts for the action buttons below the stage. */
export const words = {
  title: say("What you can do"),
  key: say("Key"),
  send: say("Send a record"),
  hello: say("hello"),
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
