import { pick } from "./lang.ts";

/** Texts for the action buttons below the stage. */
export const words = pick("actions", {
  title: "What you can do",
  key: "Key",
  send: "Send a record",
  hello: "hello",
  again: "What if",
  run: "Compare",
  aboutRun: "Runs all of this again with that setting, side by side",
  addConsumer: "Add a consumer",
  addPartition: "Add a partition",
  crash: (name: string) => `Crash ${name}`,
  startAgain: (name: string) => `Start ${name} again`,
  skip: "Skip the wait",
  letFlow: "Keep records coming",
  pause: (producers: number): string => (producers === 1 ? "Pause the producer" : "Pause the producers"),
  resume: (producers: number): string => (producers === 1 ? "Resume the producer" : "Resume the producers"),
  startBroker: (id: number) => `Start broker ${id}`,
  resumeBroker: (id: number) => `Let broker ${id} go on`,
  fullSpeed: (id: number) => `Broker ${id} at full speed`,
  freeDisk: (id: number) => `Make room on broker ${id}`,
  mendNetwork: "Repair the network",
  crashBroker: (id: number) => `Crash broker ${id}`,
});
