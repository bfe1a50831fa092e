import { say } from "./lang.ts";

/** Texts for a figure that is embedded in another site. */
export const words = {
  wrongButton: (button: string, why: string) => say("The button {0} cannot work. {1}", button, why),
  label: say("A live Kafka-style cluster. Enter goes into it, Escape leaves it, Tab skips it."),
  play: say("Play"),
  pause: say("Pause"),
  again: say("Start again"),
  on: say("Forward by one event"),
  afterSteps: say("This button works after the last step."),
  choose: (name: string) => say("What should happen to {0}?", name),
  leave: (name: string) => say("Let {0} leave", name),
  arrive: say("New records arrive on the right.|figure"),
  open: say("Open in the playground"),
  noScript: say("The address of this figure contains no script."),
  notHere: (file: string) =>
    say(
      "The engine could not be loaded from {0}. On a disk or in a sandbox, use the figure as one HTML file.",
      file,
    ),
  policy: (site: string, kind: string, source: string) =>
    say("The content security policy of {0} blocks the engine. Add {1} to its {2}.", site, source, kind),
};
