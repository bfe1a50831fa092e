// A program of Partita's inside a worker: how it is loaded, how bytes pass (wasm/port), and when
// it gets time. Everything else is decided in Go.

import "wasm_exec";
import { fill } from "../lang/fill.ts";
import type { SourceWords } from "../lang/source.ts";
import type { Start } from "./messages.ts";

/** What wasm/main.go and wasm/seat/main.go export. Only a room has several sessions. */
interface Exports {
  mem: WebAssembly.Memory;
  start(length: number, at: number): number;
  startLive(length: number, at: number): number;
  open(): number;
  leave(session: number, polite: number): number;
  input(length: number): number;
  receive(length: number, session: number): number;
  order(length: number): number;
  tick(at: number): number;
  output(session: number): number;
  outputAt(): number;
  fault(): number;
}

/** What an export returns after a panic, and for what it refuses. */
const faulted = -1000;
/** The shortest rest between two ticks that the worker gives itself, in ms. */
const shortestRestMs = 4;

const encoder = new TextEncoder();
const decoder = new TextDecoder();
const clock = (): number => performance.timeOrigin + performance.now();

export class Program {
  private exports: Exports | null = null;
  private ended = false;
  private frozen = false;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private soon = new MessageChannel(); // a turn of the event loop without setTimeout's least delay
  private due = false; // that turn is under way: a second one would be there for good, and packets would wait for both
  private heldAt = 0; // since when the clock is held; 0: it is not
  private heldMs = 0; // for how long it was before

  /** Drain passes on what the program has to say; fail is told, once, why it is no more. */
  constructor(
    private words: SourceWords,
    private drain: () => void,
    private fail: (why: string) => void,
  ) {
    this.soon.port1.onmessage = () => {
      this.due = false;
      this.run();
    };
  }

  /** It has started, and not ended. */
  get runs(): boolean {
    return this.exports !== null;
  }

  /** Loads and starts it; ahead is its module, if that is on its way already. */
  async start(message: Start, ahead: Promise<WebAssembly.Module> | null = null): Promise<void> {
    const { words } = this;
    try {
      const go = new Go();
      go.env = { GOGC: "200" }; // Go's own collector comes second: see wasm/port/collect.go
      go.exit = (code) => this.end(fill(words.ended, code)); // out of memory, mostly
      const compiled = () => compile(message.wasm, words);
      const instance = await WebAssembly.instantiate(
        await (ahead ?? compiled()).catch(compiled),
        go.importObject,
      );
      void go.run(instance).catch((error: unknown) => this.end(fill(words.stoppedWhy, String(error))));
      this.exports = instance.exports as unknown as Exports;
      const start = message.start === "tabs" ? "startLive" : "start";
      this.check(this.exports[start](this.give(encoder.encode(message.config)), message.at ?? this.now()));
    } catch (error) {
      this.end(fill(words.noLoad, error instanceof Error ? error.message : String(error)));
    }
  }

  /** Ends it. What goes wrong after that is because of it. */
  end(why: string): void {
    if (this.ended) return;
    this.ended = true;
    this.exports = null;
    clearTimeout(this.timer);
    this.fail(why);
  }

  private now(): number {
    return (this.heldAt || clock()) - this.heldMs;
  }

  /** Gives it bytes; a view on its memory is never kept over a call. */
  private give(bytes: Uint8Array): number {
    const at = this.exports!.input(bytes.length);
    new Uint8Array(this.exports!.mem.buffer, at, bytes.length).set(bytes);
    return bytes.length;
  }

  private lent(length: number): Uint8Array {
    return new Uint8Array(this.exports!.mem.buffer, this.exports!.outputAt(), length);
  }

  /** True when the export went well; otherwise the program has ended. */
  private check(code: number): boolean {
    if (code !== faulted) return true;
    this.broken(this.fault());
    return false;
  }

  private fault(): string {
    return decoder.decode(this.lent(this.exports!.fault()).slice());
  }

  private broken = (why: string): void =>
    this.end(why.startsWith("\x01") ? why : fill(this.words.startAgain, why)); // a phrase is about the script

  /** Lets it do what is due, and comes back when more is. */
  run(): void {
    clearTimeout(this.timer);
    if (!this.exports || this.frozen) return;
    const rest = this.exports.tick(this.now());
    if (!this.check(rest)) return;
    this.drain();
    if (rest <= 0) {
      if (!this.due) this.soon.port2.postMessage(0);
      this.due = true;
    } else if (!this.heldAt) this.timer = setTimeout(() => this.run(), Math.max(shortestRestMs, rest));
  }

  /** Begins the session of a page. */
  open(): number {
    const session = this.exports?.open() ?? faulted;
    return this.exports && this.check(session) ? session : 0;
  }

  /** Ends a session; a polite consumer leaves its group. */
  leave(session: number, polite: boolean): void {
    if (this.exports && this.check(this.exports.leave(session, Number(polite)))) this.run();
  }

  /** Gives it a packet. One that is wrong ends the program, unless somebody else minds. */
  receive(packet: Uint8Array, session = 0, mind = this.broken): void {
    if (!this.exports) return;
    if (this.exports.receive(this.give(packet), session) === faulted) mind(this.fault());
    this.run();
  }

  /** Hands out what it has to say in a session; each packet is lent for its call. */
  output(send: (packet: Uint8Array) => void, session = 0): void {
    while (this.exports) {
      const length = this.exports.output(session);
      if (length === 0 || !this.check(length)) return;
      send(this.lent(length));
    }
  }

  /** Has a seat carry out a line, and gives what it answers. */
  order(line: string): string {
    if (!this.exports) return this.words.notRunning;
    const length = this.exports.order(this.give(encoder.encode(line)));
    if (!this.check(length)) return this.words.stopped;
    const answer = length > 0 ? decoder.decode(this.lent(length).slice()) : "";
    this.run();
    return answer;
  }

  /** A frozen program does nothing at all. Thawed, it waits for run. */
  freeze(on: boolean): void {
    this.frozen = on;
    clearTimeout(this.timer);
  }

  /** Lets its time stand still, and go on from there. */
  hold(on: boolean): void {
    if (on === this.heldAt > 0) return;
    if (!on) this.heldMs += clock() - this.heldAt;
    this.heldAt = on ? clock() : 0;
    this.run();
  }
}

async function compile(program: Start["wasm"], words: SourceWords): Promise<WebAssembly.Module> {
  if (program instanceof WebAssembly.Module) return program;
  if (typeof program !== "string") return WebAssembly.compile(program);
  const response = await fetch(program);
  if (!response.ok) throw new Error(fill(words.answered, response.status));
  const streaming = response.headers.get("Content-Type")?.startsWith("application/wasm");
  return streaming
    ? WebAssembly.compileStreaming(response)
    : WebAssembly.compile(await response.arrayBuffer());
}
