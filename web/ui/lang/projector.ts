import { say } from "./lang.ts";

/** Texts for the projector view of a live room. */
export const words = {
  back: say("Back to the room"),
  paused: say("Paused. The room goes on."),
  askClass: say("Ask the class a question"),
  lookAt: (name: string) => say("Look here: {0}", name),
  doorClosed: say("The door is closed"),
  onlySeated: say("Only people who have a seat can take part."),
  showCode: say("QR code"),
  hideCode: say("Hide the code"),

  // Texts that explain how to join the room.
  join: say("Join with your phone"),
  code: say("QR code of a seat in this room"),
  everybody: say("Everybody"),
  everything: say("can do everything here"),
  ofParticipants: say("can look, take a seat and send records"),
  presenters: say("Presenters"),
  ofPresenters: say("can do the rest"),
  alone: say("Phones cannot join yet: this address only works on this computer. For a class, start"),
  newKey: say(
    "The server started again with a new key, so you are a participant now. Open the link that it printed.",
  ),
};
