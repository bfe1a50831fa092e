import { html, nothing, render, type TemplateResult } from "lit";
import { words } from "../lang/editor.ts";
import { kindOf, partAt } from "./text.ts";

/** The kind of underline for each line number. */
export type Marks = Map<number, string>;

/**
 * The text field of the editor. A transparent <textarea> lies over a list that shows the same text with line numbers
 * and underlines. So selection, undo, input methods and screen readers work as in any text field.
 */
export class Editor {
  readonly element = document.createElement("div");
  private list = document.createElement("ol");
  private field = document.createElement("textarea");
  private marks: Marks = new Map();

  /** The callback `changed` is called after each change of the text or the cursor. */
  constructor(private changed: () => void) {
    const { field, list } = this;
    this.element.className = "editor";
    list.ariaHidden = "true";
    field.ariaLabel = words.draft;
    field.spellcheck = false;
    field.autocapitalize = "off";
    field.setAttribute("autocorrect", "off");
    field.setAttribute("aria-describedby", "meaning");
    for (const name of ["input", "selectionchange", "keyup", "click"])
      field.addEventListener(name, this.update);
    this.element.append(list, field);
  }

  get text(): string {
    return this.field.value;
  }

  /** The number of the line with the cursor, from 1. */
  get line(): number {
    return this.text.slice(0, this.field.selectionStart).split("\n").length;
  }

  /** The part of the cursor's line in front of the cursor. */
  get typed(): string {
    return this.text.slice(0, this.field.selectionStart).split("\n").at(-1)!;
  }

  /** Shows a text, with the cursor in a line. If the text is new, the browser's undo does not go back beyond it. */
  show(text: string, line: number): void {
    if (text === this.text && line === this.line) return;
    if (text !== this.text) this.field.value = text;
    this.placeCursor(line);
    this.draw();
  }

  /** Changes the text as one step that the author can undo. It puts the cursor at the end of a line. */
  edit(text: string, line = this.line): void {
    const old = this.text;
    let from = 0;
    while (from < old.length && old[from] === text[from]) from++;
    from = from > 0 ? old.lastIndexOf("\n", from - 1) + 1 : 0; // never split a surrogate pair
    const focused = document.activeElement as HTMLElement;
    this.field.focus({ preventScroll: true });
    this.field.setSelectionRange(from, old.length);
    // execCommand is deprecated, but no other function adds a step to the browser's undo history.
    document.execCommand("insertText", false, text.slice(from));
    if (this.text !== text) this.field.value = text;
    if (focused !== this.field && matchMedia("(pointer: coarse)").matches) this.field.blur(); // no on-screen keyboard
    this.placeCursor(line);
    this.update();
  }

  /** Puts the cursor at the end of a line. */
  private placeCursor(line: number): void {
    const at = this.text.split("\n").slice(0, line).join("\n").length;
    this.field.setSelectionRange(at, at);
  }

  /** Focuses the field, and scrolls to the cursor's line. */
  reveal(): void {
    this.field.focus({ preventScroll: true });
    this.list.querySelector(".on")?.scrollIntoView({ block: "nearest" });
  }

  setMarks(marks: Marks): void {
    this.marks = marks;
    this.draw();
  }

  private update = (): void => {
    this.draw();
    if (this.element.isConnected) this.changed();
  };

  private draw(): void {
    const lines = this.text.split("\n");
    const selected = this.line;
    const lesson = kindOf(this.text) === "lesson";
    const row = (text: string, i: number): TemplateResult => {
      const prose = lesson && ["front", "text", "hint"].includes(partAt(lines, i + 1));
      const hint = !lesson && text === "" && i === lines.length - 1 ? words.nextLine : nothing;
      return html`<li class="${i + 1 === selected ? "on" : ""} ${this.marks.get(i + 1) ?? ""}"
        data-hint=${hint}>${prose ? html`<u>${text}</u>` : highlight(text)}</li>`;
    };
    render(lines.map(row), this.list);
  }
}

/** Renders a script line with its first word emphasized. The <u> element holds the part that a finding underlines. */
function highlight(line: string): TemplateResult {
  const [, first, sentence, rest] =
    /^(\s*(?:#\s*(?:title|button|view|caption)\s*:|[^\s#]*))(\s+(?:"[^"]*"\s+)?|)(.*)$/s.exec(line)!;
  const command = /^\s*(?:goal|promise|#)/.test(line)
    ? html`<b>${first}</b>${sentence}<u>${rest}</u>`
    : html`<u><b>${first}</b>${sentence}${rest}</u>`;
  const faint = /^\s*(?:#(?!\s*caption)|\x60{3})/.test(line); // a comment, or the fence of a block
  return html`<span class=${faint ? "comment" : ""}>${command}</span>`;
}
