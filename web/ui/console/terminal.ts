import { SequelKind } from "../source/packets.ts";
import type { Commands, Entry } from "./commands.ts";

/** Ends the here-document that carries typed lines to a program. */
const endOfInput = "^D";

/**
 * Sends typed lines and follows the room's sequels (Sequel in engine/console/shell). A sequel continues an unfinished line,
 * passes typed lines to a running program, or repeats a line.
 */
export class Terminal {
  sequel: { kind: SequelKind; text: string } | undefined;
  private turn: Promise<void> = Promise.resolve(); // typed lines wait, because a line's result decides about the next
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private commands: Commands) {}

  /** True while typed text is the input of a program, and not a command. */
  get reading(): boolean {
    return this.sequel?.kind === SequelKind.reading;
  }

  /** Handles a line that the user has entered. */
  enter(text: string): Promise<void> {
    return this.inTurn(() => this.send(text));
  }

  /** Ends the sequel, as Ctrl+C does. */
  interrupt(): Promise<void> {
    return this.inTurn(async () => this.end());
  }

  private inTurn(step: () => Promise<void>): Promise<void> {
    this.turn = this.turn.then(step, step);
    return this.turn;
  }

  private end(): void {
    clearTimeout(this.timer);
    this.sequel = undefined;
    this.commands.onchange();
  }

  private async send(text: string): Promise<void> {
    const { sequel, commands } = this;
    if (this.reading) {
      await commands.run(`${sequel!.text} <<'${endOfInput}'\n${text}\n${endOfInput}`, text, false);
      return;
    }
    const continues = sequel?.kind === SequelKind.unfinished;
    if (!continues && text.trim() === "") return;
    this.end();
    const running = continues ? commands.run(`${sequel.text}\n${text}`, text) : commands.run(text.trim());
    const entry = commands.entries.at(-1); // none if the line has emptied the console
    await running;
    const last = entry?.results?.at(-1);
    this.sequel = last?.sequel;
    if (!entry || !last || !this.sequel) return;
    if (this.sequel.kind === SequelKind.repeating) this.repeat(entry);
    // The prompt replaces the error, which is the last line and is meant for callers without a keyboard.
    else Object.assign(last, { failed: false, text: last.text.replace(/\n?.*$/, "") });
    commands.onchange();
  }

  /** Runs the sequel's line again after its pause, and shows the result in place of the entry's. */
  private repeat(entry: Entry): void {
    const { sequel, commands } = this;
    const [, pause, line] = /^(\d+) (.*)$/s.exec(sequel!.text)!;
    this.timer = setTimeout(async () => {
      const result = await commands.look(line!);
      if (this.sequel !== sequel || !result) return;
      const next = { lines: entry.lines, results: [result] };
      commands.entries = commands.entries.map((e) => (e === entry ? next : e));
      commands.onchange();
      this.repeat(next);
    }, Number(pause));
  }
}
