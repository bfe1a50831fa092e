import { say } from "./lang.ts";

/** The sentence about each part of a lesson, by the part's name. */
const parts: Record<string, string> = {
  front: say(
    "The head of the file: the question, the sentence that the learner takes away, and the minutes.",
  ),
  text: say("Text in Markdown. The last paragraph above a question or a goal becomes its heading."),
  hint: say("A hint. The learner opens one hint at a time."),
  start: say("The lines of this block run at once. Then the clock stops."),
  ask: say("The lines of this block run after the learner has guessed. The answers follow them."),
  goal: say("The learner must make the goals of this block true."),
  trial: say("The lines of this block test the learner's changes. The goals are checked after them."),
  solution: say("The lines of this block must reach the goals. They prove that the task can be solved."),
  recall: say("A question about an earlier lesson. It runs in its own cluster."),
};

/** Texts for the editor. */
export const words = {
  title: { figure: say("A figure for your text"), lesson: say("A lesson of your own") },
  lead: {
    figure: say("On the right is what your reader gets."),
    lesson: say("The picture follows the cursor."),
  },
  switchFrom: { figure: say("Write a lesson"), lesson: say("Write a figure") },
  examples: say("Examples"),
  help: say("Help|editor"),
  empty: say("An empty page"),
  emptyAbout: say("Begin with nothing, line by line."),
  earlier: { figure: say("Your earlier figure"), lesson: say("Your earlier lesson") },
  earlierAbout: say("The draft that an example or a link has replaced."),
  notKept: say("This browser does not keep the draft. Download it as a file before you leave."),

  script: say("Your draft"),
  nextLine: say("next line"),
  meaning: say("The selected line"),
  preview: say("What your reader gets"),
  inKafka: say("The same in Kafka"),
  trying: say("Trying the goals …"),
  outdated: say("This figure is out of date. It starts again when all lines run."),
  leaveIt: say("Leave it"),
  inLine: (line: number, text: string) => say("Line {0}: {1}", line, text),

  whatNext: say("Type a line, or choose one."),
  aTopic: say("A topic"),
  threeBrokers: say("Three brokers|next line"),
  aProducer: say("A producer"),
  aConsumer: say("A consumer"),
  timePasses: say("Time passes"),
  aGoal: say("A goal"),
  aCaption: say("A caption, from which the reader watches"),
  captionText: say("Watch what happens next."),
  aTitle: say("A title"),
  goalText: (members: number) => say("Grow the group to {0}", members),
  titleText: (topic: string) => say("The consumers of {0}", topic),

  parts,
  nightLine: say(
    "A night has complaints, a start with promises, hints, fixes that work, and traps that only seem to work.",
  ),
  answerLine: say("An answer. It is right if all expect lines below it hold."),
  seeLine: say("The named object must be visible on a phone when the answer is shown."),
  rightAnswer: say("✓ right"),
  lessonGood: say("Checked: one answer is right, the solution reaches the goals, and waiting does not."),
  nightGood: say("Checked: each fix works, no trap works, and waiting does not help."),

  button: say("Button"),
  addButton: say("Add a button for your reader"),
  removeButton: (label: string) => say("Remove the button “{0}”", label),
  ownButton: say("A button of your own"),
  ownDetail: say("Any line of script, with your own label"),
  ownLabel: say("Press me"),
};
