// Texts for the help dialog with the keyboard shortcuts. This file is loaded when the user opens the help.

export const english = {
  title: "Shortcuts and glossary",
  close: "Close",
  keys: "Keys",
  words: "Kafka's words",
  begin: "New to Kafka? Read this first",
  find: "Find a word",
  nothing: "That word is not in the glossary.",
  single: "Use single keys (?, comma, full stop, 1 to 9)",
  groups: {
    everywhere: "Everywhere",
    stage: "On the stage",
    time: "Time",
    cards: "On the cards around the partitions",
    lists: "On tabs and arrows",
    console: "In the console",
  },
  does: {
    help: "this help",
    bet: "in a lesson: that answer",
    walk: "to the next or the last thing",
    use: "use the button, or select what has the focus",
    leave: "close what is open",
    large: "in a live room: large, for a class to read",
    records: "walk over the records, and to the next partition",
    ends: "the first and the last record",
    select: "select the record: its numbers, and why it is there",
    pause: "pause or play",
    back: "one event back",
    on: "one event on",
    undo: "take back what you did last",
    scrub: "move through time, on the timeline",
    around:
      "walk over a partition's offsets (log start, last stable, high watermark, log end), its groups, and what is on its way; Enter says why",
    marks: "take a committed offset or a position: arrow keys move it, Enter does it",
    list: "to the topic, the partitions, then each group: one stop for all of its members",
    cards: "to the next or the last one",
    lastCard: "to the first or the last of these",
    card: "select it: what it is doing, and why",
    tabs: "to the next or the last tab, or arrow of the coordinator",
    history: "earlier and later lines",
    send: "run the line",
  },
  space: "Space",
};

export type HelpWords = typeof english;
