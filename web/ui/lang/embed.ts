// Texts that embed.js shows on other sites. embed.js includes all languages, because it cannot know the page's
// language in advance.

export const english = {
  figure: "A live Kafka-style cluster",
  empty: "This figure has no lines yet. Put its script between its tags, inside <pre>.",
  unseen: (page: string) => `There is a live figure here. See it move at ${page}`,
  silent: (from: string) => `The figure from ${from} does not answer. This is its script:`,
  blocked: (from: string) =>
    `The content security policy of this page blocks the figure. Add ${from} to its frame-src.`,
  noFile: (name: string, why: string) => `The script ${name} could not be loaded: ${why}`,
};

export type EmbedWords = typeof english;
