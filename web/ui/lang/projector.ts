import { pick } from "./lang.ts";

/** Texts for the projector view of a live room. */
export const words = pick("projector", {
  projector: "The room, for a projector",
  nobody: "nobody",
  silent: (seconds: number) => `silent, ${seconds} s left`,
  lag: (records: number) => `lag ${records}`,
  without: (partitions: number, members: number) =>
    members > partitions
      ? `${partitions} partitions for ${members} members: none left for`
      : "Without a partition:",
  members: (n: number) => (n === 1 ? "1 member" : `${n} members`),
  back: "Back to the room",
  askClass: "Ask the class a question",
  joinShort: "Join",
  close: "Close",

  // Texts that explain how to join the room.
  join: "Join with your phone",
  code: "QR code of a seat in this room",
  everybody: "Everybody",
  everything: "can do everything here",
  ofParticipants: "can look, take a seat and send records",
  presenters: "Presenters",
  ofPresenters: "can do the rest",
  alone: "Phones cannot join yet: this address only works on this computer. For a class, start",
  newKey:
    "The server started again with a new key, so you are a participant now. Choose Participant above and type the key that it printed.",
});
