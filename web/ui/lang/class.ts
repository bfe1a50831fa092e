import { pick } from "./lang.ts";

/** Texts for a class quiz, shown on the projector, the presenter's phone and the students' seats. */
export const words = pick("class", {
  title: "A question for the class",

  // Labels of the presenter's button that starts the next phase.
  ask: "Ask the question",
  talk: "Now talk about it",
  voteAgain: "Vote again",
  see: "See what happens",
  skip: "Skip to the end",
  next: "Next question",
  finish: "Finish",
  showVotes: "Show votes",
  hideVotes: "Hide votes",
  repair: "Who can repair it?",
  slowly: "Once more, slowly",
  end: "End the lesson",

  // The phases of a voting round.
  round: "What comes when",
  rounds: ["vote", "talk", "vote again", "see"],

  // Texts on the projector.
  code: "QR code of a seat in this room",
  soon: "The question comes in a moment. You can still join.",
  answerAlone: "Answer on your phone, each for yourself.",
  talkNow: "Talk to your neighbour: who is right?",
  thenAgain: "Nobody can vote now. You vote again in a moment.",
  again: "Vote again: what do you think now?",
  again2: "Change your answer, or send the same one.",
  watch: "Watch what happens.",
  takeSeat: "Take a seat to vote",
  voted: (n: number, of: number) => `${n} of ${of} have voted`,
  votedAgain: (n: number, of: number) => `${n} of ${of} have voted again`,
  question: (n: number, of: number) => `Question ${n} of ${of}`,
  said: (right: number, of: number) => `${right} of ${of} said so.`,
  before: (right: number) => `Before you talked, it was ${right}.`,
  noneRight: "None of the answers describes what happened.",

  tryIt: "Try it on your phone: everybody has a cluster of their own.",
  nobodyYet: "Nobody has it yet.",
  had: "Repaired by",

  // Texts on the presenter's phone.
  room: "Room",
  presenter: "Presenter",
  onlyYou: "Only you see how:",
  right: (n: number) => `${n} right`,
  now: "now",

  // Texts on a student's seat.
  lookUp: "Look at the screen. The question comes in a moment.",
  sending: (n: number) => `Sending answer ${n}.`,
  sent: (n: number) => `Sent: answer ${n}.`,
  mayChange: "You can change it until everybody goes on.",
  yours: (n: number) => `You said: answer ${n}.`,
  youWereRight: "You were right.",
  rightIs: (n: number) => `Answer ${n} is right.`,
  yoursWas: (n: number) => `You said ${n}.`,
  watchScreen: "Watch the screen.",

  yourTurn: "Can you repair it? This cluster is yours alone.",
  cluster: "Your own cluster",
  first: "You had it first!",
  place: (n: number) => `Repaired: you are number ${n}.`,
  firstWas: (name: string) => `${name} had it first.`,

  // Notices that the presenter shows to all users.
  hold: "Look at the presenter.",
  holds: "The room waits. Everybody keeps their place.",
  isAsked: "is asked.",
  yourAnswer: "It's your turn!",
  sayIt: "The presenter asks you.",
  goOn: "Go on",

  // Texts on the presenter's phone while no lesson runs.
  askClass: "Ask the class a question",
  random: "Somebody at random",
  holdAll: "Hold everything",
  newer: "Rebalance the newer way (KIP-848)",
  classic: "Rebalance the classic way",
  restart: "Start the room again",
  sure: "Really? Everything in it is gone",
  showRoom: "Show the room",
  members: "Members",
  nobody: "Nobody has taken a seat yet.",
  lookHere: "Look here",
  stopLooking: "Everybody looks at this. Stop",

  // Texts of the dialog in which the presenter chooses questions.
  choose: "Questions for the class",
  chooseHint: "Everybody votes, and then it happens. The room waits, and is as it was afterwards.",
  begin: (n: number) => (n === 1 ? "Begin with 1 question" : `Begin with ${n} questions`),
  minutes: (n: number) => `${n} min`,
  all: "All",
  close: "Close",
});
