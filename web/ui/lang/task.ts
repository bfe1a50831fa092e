import { pick } from "./lang.ts";

/** Texts for the task that follows the question of a lesson. */
export const words = pick("task", {
  no: "In fact:",
  guessed: "As you said.",
  saidOther: (guess: string) => `You had said: “${guess}”`,
  goals: "Your task",
  reached: "reached",
  open: "not yet",
  hint: "A hint",
  anotherHint: "Another hint",
  show: "Show me",
  showing: "This is one way to do it:",
  tryIt: "Try it",
  back: "Go back and change something",
  skip: "Skip ahead",
  next: "Next question",
  all: "All questions",
  earlier: "First, one more question",
  which: "Which one is true?",
  right: "Yes.",
  wrong: "No. It is this one:",
});
