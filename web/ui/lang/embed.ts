import korean from "../../site/i18n/ko/embed.json";
import { fill } from "./fill.ts";
import type { Arguments } from "./language.ts";

/**
 * Returns the texts that embed.js shows on other sites. embed.js has its own catalogue, because it cannot know the
 * page's language in advance.
 */
export function wordsIn(language: string) {
  const catalogue: Record<string, string> = /^ko\b/i.test(language) ? korean : {};
  const say = <T extends string>(template: T, ...args: Arguments<T>): string =>
    fill(catalogue[template] ?? template, ...(args as string[]));
  return {
    figure: say("A live Kafka-style cluster"),
    empty: say("This figure has no lines yet. Put its script between its tags, inside <pre>."),
    unseen: (page: string) => say("This figure is interactive. See it move at {0}", page),
    silent: (from: string) => say("The figure from {0} does not answer. This is its script:", from),
    blocked: (from: string) =>
      say("The content security policy of this page blocks the figure. Add {0} to its frame-src.", from),
    noFile: (name: string, why: string) => say("The script {0} could not be loaded: {1}", name, why),
  };
}
