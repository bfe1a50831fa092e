import { say } from "./lang.ts";

/** Texts for the top bar of a live room. */
export const words = {
  roomNamed: say("Room"),
  realCluster: say("Kafka cluster"),
  roomOfTabs: say("In this browser"),
  aboutTabs: say(
    "This room is not on a server: the tabs of this browser share it until you close the last one.",
  ),
  takeSeat: say("Take a seat"),
  projector: say("Projector"),
  remote: say("Remote"),
  forAClass: say("Large, for a class to read (P)"),
  participant: say("Participant"),
  aboutParticipants: say("You can look, take a seat and send records. Presenters can do the rest."),
  presenter: say("Presenter"),
  aboutPresenters: say("You can do everything here, and the others see that it was you."),
};
