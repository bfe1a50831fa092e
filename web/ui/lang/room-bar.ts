import { pick } from "./lang.ts";

/** Texts for the top bar of a live room. */
export const words = pick("roomBar", {
  roomNamed: "Room",
  watched: "A real cluster",
  aboutWatched: "You can look, but you cannot change anything in it.",
  roomOfTabs: "In this browser",
  aboutTabs: "This room is not on a server: the tabs of this browser share it until you close the last one.",
  takeSeat: "Take a seat",
  projector: "Projector",
  remote: "Remote",
  forAClass: "Large, for a class to read (P)",
  participant: "Participant",
  aboutParticipants: "You can look, take a seat and send records. Presenters can do the rest.",
  presenter: "Presenter",
  aboutPresenters: "You can do everything here, and the others see that it was you.",
});
