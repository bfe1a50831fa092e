import { html, render } from "lit";
import { addStyles } from "../common/add-styles.ts";
import { translate } from "../lang/sentences.ts";
import { busy } from "../source/busy.ts";
import type { Commands } from "./commands.ts";
import css from "./completion.lazy.css";
import { joinLines, lastOf } from "./paste.ts";

/** The maximum length of a line for which completions are requested. */
const maxCompletionLength = 4000;

interface Option {
  text: string;
  hint: string;
}

/** Parses the room's response to the query "complete LINE" (engine/room/query.go). */
export function parseOptions(text: string): { word: string; options: Option[] } {
  const [word = "", ...lines] = text.split("\n");
  return {
    word,
    options: lines.map((line) => {
      const [text = "", hint = ""] = line.split("\t");
      return { text, hint };
    }),
  };
}

/**
 * Searches the history backwards, starting below the index `before`. Returns the index of the newest line that
 * contains `text`, or -1.
 */
export function searchBack(history: string[], text: string, before: number): number {
  for (let i = Math.min(before, history.length) - 1; i >= 0; i--) if (history[i]!.includes(text)) return i;
  return -1;
}

/**
 * Replaces the word that ends at the caret with a completion, and returns the new line and caret position. The
 * text after the caret is kept, except for a part that would repeat the end of the completion.
 */
export function applyCompletion(
  line: string,
  caret: number,
  word: string,
  option: string,
): { line: string; caret: number } {
  const goesOn = /[=:]$/.test(option);
  const rest = option.slice(word.length);
  const [stands] = /^\S*/.exec(line.slice(caret))!;
  const twice = rest.startsWith(stands) ? stands : stands.startsWith(rest) ? rest : "";
  let after = line.slice(caret + twice.length);
  if (!goesOn) after = ` ${after.replace(/^ /, "")}`;
  const before = line.slice(0, caret - word.length) + option;
  return { line: before + after, caret: before.length + (goesOn ? 0 : 1) };
}

/** Keys that move the caret within the line. */
const moves = /^(Arrow(Left|Right)|Home|End)$/;

/**
 * Adds completion and history to the console's input. The room computes completions from the text before the
 * caret. Tab accepts the selected or the first completion. Arrow down moves into the list, and Escape closes it.
 * Arrow up goes back through the history, and Ctrl+R searches the history.
 */
export class Typing {
  private options: Option[] = [];
  private word = "";
  private of = ""; // the line for which the completions were computed
  private pending = 0; // the number of completion requests in flight
  private taking: Promise<void> | null = null; // set while a Tab press waits for its completion
  private chosen = -1;
  private asked = 0;
  private place = -1; // the current index in the history; -1 when not browsing it
  private draft = "";
  private search: { text: string; at: number } | null = null;

  constructor(
    private input: HTMLInputElement,
    private list: HTMLElement,
    private commands: Commands,
  ) {
    addStyles(css);
    input.addEventListener("input", () => {
      this.place = -1;
      this.search = null;
      void this.complete();
    });
    input.addEventListener("keydown", this.keys);
    input.addEventListener("keyup", (event) => moves.test(event.key) && this.handleCaretMove());
    input.addEventListener("click", () => this.handleCaretMove());
    input.addEventListener("blur", () => this.close());
    if (input.value) void this.complete(); // the user typed before this module was loaded
  }

  /**
   * Reports whether Enter should send the line. If a completion is selected, this method accepts the completion
   * and returns false. If a Tab press is still waiting for its completion, this method waits for that first.
   */
  async isReadyToSend(): Promise<boolean> {
    if (this.chosen >= 0 && this.of === this.line) {
      // Enter accepts the completion. The next Enter sends the line, even if new completions are still loading.
      this.acceptCompletion(this.chosen);
      return false;
    }
    await this.taking;
    return true;
  }

  /** Leaves the history and closes the completion list, for example after a line was sent. */
  reset(): void {
    this.place = -1;
    this.search = null;
    this.close();
  }

  private close(): void {
    this.asked++;
    this.of = "";
    this.options = [];
    this.show();
  }

  /** Ends a search and requests new completions after the caret has moved. */
  private handleCaretMove(): void {
    this.search = null;
    if (this.line !== this.of || this.options.length === 0) void this.complete();
  }

  /** The text of the current line up to the caret. */
  private get line(): string {
    const { input } = this;
    return lastOf(input.value.slice(0, input.selectionStart ?? input.value.length));
  }

  private async complete(): Promise<void> {
    const { line } = this;
    const asked = ++this.asked;
    if (line.trim() === "" || line.length > maxCompletionLength || "raw" in this.input.dataset)
      return this.close();
    this.pending++;
    const { failed, text } = await busy(this.commands.ask(`complete ${line}`));
    this.pending--;
    if (asked !== this.asked || failed) return;
    this.of = line;
    ({ word: this.word, options: this.options } = parseOptions(text));
    this.chosen = -1;
    this.show();
  }

  private keys = (event: KeyboardEvent): void => {
    const open = this.options.length > 0;
    if (event.key === "r" && event.ctrlKey) this.searchHistory();
    else if (this.search && event.key === "Backspace") this.searchFor(this.search.text.slice(0, -1));
    else if (this.search && event.key.length === 1 && !event.ctrlKey && !event.metaKey)
      this.searchFor(this.search.text + event.key);
    else if (event.key === "Tab" && (open || this.pending > 0) && !event.shiftKey)
      this.taking = this.tab().finally(() => (this.taking = null));
    else if (event.key === "Escape" && (open || this.search)) this.reset();
    else if (event.key === "ArrowDown" && open)
      this.choose(Math.min(this.options.length - 1, this.chosen + 1));
    else if (event.key === "ArrowUp" && this.chosen >= 0) this.choose(this.chosen - 1);
    else if (event.key === "ArrowUp") this.stepHistory(-1);
    else if (event.key === "ArrowDown") this.stepHistory(1);
    else return;
    event.preventDefault();
  };

  /**
   * Moves through the history; `step` is the number of lines. Moving past the newest line restores the user's
   * draft.
   */
  private stepHistory(step: number): void {
    const { history } = this.commands;
    this.search = null;
    if (this.place < 0) {
      if (step > 0) return;
      this.draft = this.input.value;
      this.place = history.length;
    }
    this.place = Math.max(0, this.place + step);
    if (this.place >= history.length) this.place = -1;
    this.put(this.place < 0 ? this.draft : (history[this.place] ?? ""));
  }

  /** Shows the next older history line that contains the typed text (Ctrl+R). */
  private searchHistory(): void {
    const { history } = this.commands;
    this.search ??= { text: this.input.value, at: history.length };
    const at = searchBack(history, this.search.text, this.search.at);
    if (at >= 0) {
      this.search.at = at;
      this.put(history[at]!);
    }
  }

  /** Searches again for a changed text, as a shell does. Without a match, the input shows that text. */
  private searchFor(text: string): void {
    this.search = null;
    this.put(text);
    this.searchHistory();
  }

  private put(text: string): void {
    this.input.value = joinLines(text);
    this.input.setSelectionRange(this.input.value.length, this.input.value.length);
    this.close();
  }

  /** Accepts the selected or the first completion. If the list is stale, it first waits for new completions. */
  private async tab(): Promise<void> {
    if (this.of !== this.line) await this.complete();
    this.acceptCompletion(Math.max(0, this.chosen));
  }

  private choose(at: number): void {
    this.chosen = at;
    this.show();
    this.list.querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest" });
  }

  private acceptCompletion(at: number): void {
    const option = this.options[at];
    if (!option || this.of !== this.line) return;
    const { input } = this;
    const caret = input.selectionStart ?? input.value.length;
    const now = applyCompletion(input.value, caret, this.word, option.text);
    input.value = now.line;
    input.setSelectionRange(now.caret, now.caret);
    void this.complete();
  }

  private show(): void {
    const open = this.options.length > 0;
    this.list.hidden = !open;
    this.input.setAttribute("aria-expanded", String(open));
    if (this.chosen >= 0 && open)
      this.input.setAttribute("aria-activedescendant", `console-option-${this.chosen}`);
    else this.input.removeAttribute("aria-activedescendant");
    if (!open) this.chosen = -1;
    render(
      this.options.map(
        (o, i) => html`<li role="option" id="console-option-${i}" aria-selected=${i === this.chosen}
          @pointerdown=${(e: Event) => {
            e.preventDefault();
            this.acceptCompletion(i);
          }}><b>${o.text}</b> <small>${translate(o.hint)}</small></li>`,
      ),
      this.list,
    );
  }
}
