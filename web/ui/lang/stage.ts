import { say } from "./lang.ts";

/** Texts around the stage. The texts in its picture come from Go. */
export const words = {
  loading: say("Loading"),
  broken: say("This cannot be drawn. The browser's console says why."),
  label: say(
    "The stage. Arrow keys walk over the records, M takes the marks of groups, W walks over watermarks, marks and what is on its way. Space pauses.",
  ),
  emptyTitle: say("An empty cluster"),
  emptyText: say(
    "The brokers are running, but they hold nothing yet. Add a topic first, then a producer that writes to it and a consumer that reads it.",
  ),
  addTopic: say("Add a topic"),
  openingAgain: say("Start with the example again"),
  outlined: (key: string) => say("outlined: the key {0}", key),
  topicShown: say("Topic on the stage"),
  busiest: say("Topics with the most traffic"),
  someOf: (n: number, all: number) => say("{0} of {1} partitions", n, all),
  noTopicYet: say("No topic yet."),
};
