// The drafts are kept in localStorage, so that they survive a reload. They never leave the browser.

import { headerOf } from "../common/script-header.ts";
import { words } from "../lang/editor.ts";
import { translate } from "../lang/sentences.ts";
import { scriptOf } from "../run/share-link.ts";
import { busy } from "../source/busy.ts";
import { Desk } from "../source/desk.ts";
import * as storage from "../source/storage.ts";
import type { Entry } from "./menu.ts";
import { type Kind, kindOf } from "./text.ts";

/**
 * The name of a stored value. "figure" and "lesson" are the two drafts, and "open" is the kind that was edited
 * last. "earlier" lists the author's drafts that other texts have replaced. "left" lists the dismissed warnings,
 * and "view" is "steps" or "script".
 */
type Slot = Kind | "open" | "earlier" | "left" | "view";

const inMemory = new Map<Slot, string>(); // used if the browser refuses storage

export const load = (slot: Slot): string | null =>
  inMemory.get(slot) ?? storage.load("browser", `partita-desk-${slot}`);

/** Stores a value, and reports whether it will survive a reload. */
export function store(slot: Slot, value: string): boolean {
  inMemory.set(slot, value);
  return storage.save("browser", `partita-desk-${slot}`, value);
}

/** Stores a draft, and reports whether it will survive a reload. */
export function storeDraft(text: string): boolean {
  store("open", kindOf(text));
  return store(kindOf(text), text);
}

/** The maximum number of earlier drafts. A control character separates them, which no script has. */
const [maxEarlier, separator] = [30, "\x1e"];

/** Returns the earlier drafts, the newest first. */
const earlier = (): string[] => load("earlier")?.split(separator).filter(Boolean) ?? [];

/** Returns a draft's title, or else its first caption or heading. */
const nameOf = (text: string): string =>
  headerOf(text).title ||
  (kindOf(text) === "lesson" ? /^# (.+)/m : /^# caption: (.+)/m).exec(text)?.[1] ||
  words.own[kindOf(text)];

interface Example {
  name: string;
  about: string;
  text: string;
}

/** The texts that an author can begin with: stored drafts, examples and links. */
export class Drafts {
  readonly blank = "topic create orders partitions=2\n# start\n# caption:\n";
  private examples: Example[];

  /** Reads the examples from the children of an element. */
  constructor(page: HTMLElement) {
    this.examples = [...page.querySelectorAll<HTMLElement>("[data-example]")].map(
      ({ dataset, textContent }) => ({
        name: dataset["example"]!,
        about: dataset["about"]!,
        text: textContent!,
      }),
    );
  }

  /** Returns the stored draft of a kind, or else its first example. */
  stored(kind: Kind): string {
    return load(kind) ?? this.examples.find(({ text }) => kindOf(text) === kind)!.text;
  }

  /** Returns the draft that was edited last. */
  last(): string {
    return this.stored(load("open") === "lesson" ? "lesson" : "figure");
  }

  /** Keeps the author's stored draft as an earlier draft, if the given text is about to replace it. */
  backUp(text: string): void {
    const old = load(kindOf(text));
    const isOwn = old?.trim() && old !== this.blank && !this.examples.some((e) => e.text === old);
    const all = new Set(isOwn ? [old!, ...earlier()] : earlier());
    all.delete(text);
    store("earlier", [...all].slice(0, maxEarlier).join(separator));
  }

  /** Returns the script in the page's address, or null. With the parameter "run", a run is turned into steps. */
  async ofLink(): Promise<string | null> {
    const { hash } = location;
    const query = new URLSearchParams(location.search);
    const isRun = query.has("run");
    query.delete("run");
    // Remove a script from the address, so that a reload keeps the author's later changes.
    if (/^#(?:script[.=]|run=)/.test(hash))
      history.replaceState(null, "", location.pathname + (query.size > 0 ? `?${query}` : ""));
    const script = await scriptOf(hash);
    if (script === null || !isRun) return script && `${script.trim()}\n`;
    const desk = new Desk();
    const [error = "", figure = ""] = (
      await busy(desk.call("fromRun", script)).finally(() => desk.close())
    ).split("\x1e");
    if (error) throw new Error(translate(error));
    return figure;
  }

  /** Returns the entries of the menu "Open": the author's other drafts, a file, and the examples. */
  entries(open: (text: string) => void): Entry[] {
    const other = load(load("open") === "lesson" ? "figure" : "lesson");
    const entry = ({ name, about, text }: Example): Entry => ({
      label: name,
      detail: about,
      choose: () => open(text),
    });
    return [
      ...[...(other ? [other] : []), ...earlier()].map((text) =>
        entry({ name: nameOf(text), about: words.ownAbout, text }),
      ),
      { label: words.openFile, detail: words.openFileAbout, choose: () => chooseFile(open) },
      ...[...this.examples, { name: words.empty, about: words.emptyAbout, text: "" }].map(entry),
    ];
  }
}

/** Lets the author choose a text file. */
function chooseFile(open: (text: string) => void): void {
  const input = Object.assign(document.createElement("input"), { type: "file", accept: ".partita,.md,.txt" });
  input.addEventListener(
    "change",
    () => void input.files?.[0]?.text().then((text) => open(text.replaceAll("\r\n", "\n"))),
  );
  input.click();
}
