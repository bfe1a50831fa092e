import { type LineResult, SequelKind } from "../source/packets.ts";
import type { Answer } from "../source/session.ts";
import { loadJSON, save } from "../source/storage.ts";

/** A console entry: one script that this page sent, and its results. */
export interface Entry {
  lines: string;
  terminal?: number; // the terminal that shows it; 0 if none does
  serial?: number;
  typed?: string | undefined; // the text to show instead, if the user has typed it at the prompt ">"
  results: LineResult[] | null; // null until the room has responded
  same?: string[]; // the equivalent commands or settings for Kafka's own tools and clients
  allLines?: number; // how many lines the answer had, if the console has shortened it
  file?: Blob | undefined; // the whole text of a shortened answer
}

/** How lines were sent. */
export interface Sending {
  terminal?: number; // the terminal into which the user typed them; 0 or none for a button or a single console
  typed?: string; // see Entry
  remembered?: boolean; // whether the history gets them
}

const maxEntries = 200;
const maxHistory = 300;
/** The console shows the equivalent Kafka commands for at most this many lines of one entry. */
const maxEquivalents = 8;
/** Matches lines that only control the clock. They are not added to the history. */
const moves = /^(play|pause|step|speed|seek)\b/;
/** Matches a `why` line and captures its question. */
const asks = /^\s*why\s+([^|>;&\n]+?)\s*$/;

/** Sends the page's script lines to the room and records them, so that the console can show each line. */
export class Commands {
  entries: Entry[] = [];
  private sent: string[] = []; // the history, for a browser that refuses storage
  /** The number of entries that have got their results. Each of them may have changed the cluster. */
  finished = 0;
  /** The serial number of the newest entry. */
  serial = 0;
  /** The terminal that shows the lines of buttons; 0 if a program runs in each. */
  idle = 1;
  onchange: () => void = () => {};
  /** Loads the programs of a terminal, after the room has kept a line there. */
  onkept: (terminal: number) => Promise<void> = async () => {};
  /** Called with the question of a successful `why` line. */
  onwhy: (question: string) => void = () => {};
  /** Called with lines that ran without an error, unless they only control the clock. */
  ondone: (lines: string) => void = () => {};
  /** Called when the results of an entry have arrived, even if a line failed. */
  onresults: () => void = () => {};
  /** If true, the line `clear` empties the console, as in a shell, and is not sent to the room. */
  clearsConsole = false;

  /** `send` runs script lines in the room, `ask` sends it a query, and `read` runs a line that changes nothing. */
  constructor(
    private send: (lines: string) => Promise<LineResult[]>,
    readonly ask: (question: string) => Promise<Answer> = () => Promise.resolve({ failed: true, text: "" }),
    private read = send,
  ) {}

  /** Runs a line that only changes the view, without a console entry. Returns the error text, or "" on success. */
  async quietly(line: string): Promise<string> {
    return (await this.send(line)).find((r) => r.failed)?.text ?? "";
  }

  /** Runs a read-only line without a console entry, and returns its result. */
  async look(line: string): Promise<LineResult | undefined> {
    return (await this.read(line))[0];
  }

  /** Runs lines and adds a console entry. Returns the text of the first error, or "" on success. */
  async run(lines: string, how: Sending = {}): Promise<string> {
    const { terminal = 0, typed, remembered = !moves.test(lines) } = how;
    if (this.clearsConsole && lines.trim() === "clear") {
      this.entries = [];
      this.onchange();
      return "";
    }
    const entry: Entry = {
      lines,
      typed,
      results: null,
      terminal: terminal || this.idle,
      serial: ++this.serial,
    };
    this.entries = [...this.entries.slice(1 - maxEntries), entry];
    if (remembered) this.addToHistory(lines);
    this.onchange();
    const results = await this.send(terminal ? `# terminal ${terminal}\n${lines}` : lines);
    const kept = results.filter((r) => r.sequel?.kind === SequelKind.kept);
    if (kept.length > 0) await this.onkept(terminal); // the terminal shows these lines as a part of the run
    if (kept.length > 0 && kept.length === results.length)
      this.entries = this.entries.filter((e) => e !== entry);
    entry.results = results.filter((r) => !kept.includes(r));
    this.finished++;
    this.onchange();
    this.onresults();
    const wrong = entry.results.find((r) => r.failed)?.text ?? "";
    if (!wrong && !moves.test(lines)) {
      if (remembered) void this.fetchEquivalents(entry);
      this.ondone(lines);
    }
    const question = asks.exec(lines)?.[1];
    if (!wrong && question) this.onwhy(question);
    return wrong;
  }

  /** The lines sent in this browser session, oldest first. It includes lines from earlier pages in this tab. */
  get history(): string[] {
    return (loadJSON("tab", "partita-lines") as string[] | null) ?? this.sent;
  }

  private addToHistory(lines: string): void {
    this.sent = [...this.history.filter((l) => l !== lines), lines].slice(-maxHistory);
    save("tab", "partita-lines", JSON.stringify(this.sent));
  }

  /** Asks the room for the Kafka equivalents of an entry's lines, and stores them in the entry. */
  private async fetchEquivalents(entry: Entry): Promise<void> {
    const same: string[] = [];
    for (const line of entry.lines.replace(/\\\n/g, "").split("\n", maxEquivalents)) {
      if (line.length > 2000) continue;
      const { failed, text } = await this.ask(`same ${line}`);
      if (!failed && text) same.push(text);
    }
    if (same.length === 0) return;
    entry.same = same;
    this.onchange();
  }
}
