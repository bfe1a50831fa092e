import { pick } from "./lang.ts";

/** Texts for the page that lists all lessons. */
export const words = pick("shelf", {
  answered: (n: number, all: number) => `You have answered ${n} of ${all}.`,
  goOn: "Go on",
  copy: "Copy a link with what you have answered",
  copied: "Link copied",
  forget: "Forget all of it",
  nothing: "Nothing here has that word. Try another one, or a setting's name.",
  monday: "You start with Kafka on Monday? Begin with these five.",
  /** Groups of synonyms for the search. */
  alike: [
    ["dlq", "dead"],
    ["duplicate", "twice", "again"],
    ["loss", "lose", "lost", "losing"],
    ["error", "fails"],
    ["message", "record"],
    ["big", "large"],
    ["order", "ordering"],
    ["deploy", "deployment", "restart"],
    ["zombie", "fenced"],
    ["delete", "deletion", "retention"],
    ["slow", "lag"],
  ],
});
