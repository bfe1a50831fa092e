// Runs one of Partita's WebAssembly programs in a worker. This file loads the program, passes bytes in and out
// (see wasm/port), and schedules its ticks. All other logic is in Go.

import "wasm_exec";
import { fill } from "../lang/fill.ts";
import type { SourceWords } from "../lang/source.ts";
import { compileFrom } from "./download.ts";
import type { DeskFunction, Start } from "./messages.ts";

/** The exports of the programs in wasm/. Only a room has several sessions. */
interface Exports extends Record<DeskFunction, (length: number) => number> {
  mem: WebAssembly.Memory;
  start(length: number, at: number, aheadMs: number): number;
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

/** The value that an exported function returns after a panic, or when it rejects its input. */
const faulted = -1000;
/** The minimum delay of the timer between two ticks, in ms. */
const shortestRestMs = 4;
/** The shortest time between two readings of the clock that counts as a sleep of the machine, in ms. */
const minSleepMs = 5000;

const encoder = new TextEncoder();
const decoder = new TextDecoder();
const clock = (): number => performance.timeOrigin + performance.now();

export class Program {
  private exports: Exports | null = null;
  private ended = false;
  private timer: ReturnType<typeof setTimeout> | undefined;
  // Schedules a tick for the next turn of the event loop, without the minimum delay of setTimeout.
  private soon = new MessageChannel();
  // True while a tick is scheduled through the channel `soon`. This prevents a second scheduled tick: each tick
  // schedules the next, so the duplicate would never end and would delay packets.
  private due = false;
  private heldAt = 0; // when the clock was paused; 0 while it runs
  private heldMs = 0; // the total length of the clock's earlier pauses
  private readAt = 0; // the last reading of the clock; 0 if the program does not skip a sleep
  private readings: ReturnType<typeof setInterval> | undefined;

  /** `drain` forwards the program's output. `fail` is called once, with the reason, when the program ends. */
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

  /** Whether the program has started and has not ended. */
  get isRunning(): boolean {
    return this.exports !== null;
  }

  /**
   * Loads and starts the program. The parameter `ahead` is the WebAssembly module, if its download has already
   * begun.
   */
  async start(
    message: Start,
    ahead: Promise<WebAssembly.Module> | null = null,
    progress = (_share: number): void => {},
  ): Promise<void> {
    const { words } = this;
    if (message.held) this.heldAt = clock();
    try {
      const go = new Go();
      // Make Go's automatic garbage collection rare. The program triggers collections itself
      // (wasm/port/gc.go). The limit keeps garbage from filling the 1 GiB that the module allows.
      go.env = { GOGC: "200", GOMEMLIMIT: "900MiB" };
      // The program usually exits because it ran out of memory.
      go.exit = () => this.end(words.ended);
      const compiled = () => compile(message.wasm, words, progress);
      const instance = await WebAssembly.instantiate(
        await (ahead ?? compiled()).catch(compiled),
        go.importObject,
      );
      void go.run(instance).catch((error: unknown) => this.end(fill(words.stoppedWhy, String(error))));
      this.exports = instance.exports as unknown as Exports;
      if (message.start === "desk") return;
      const start = message.start === "tabs" ? "startLive" : "start";
      if (start === "startLive") this.skipSleep();
      const { head } = message;
      const aheadMs = head ? Math.max(0, Math.min(clock() - head.since, head.maxMs)) : 0;
      this.check(this.exports[start](this.writeInput(encoder.encode(message.config)), this.now(), aheadMs));
    } catch (error) {
      this.end(fill(words.noLoad, error instanceof Error ? error.message : String(error)));
    }
  }

  /** Ends the program and reports the reason. Later errors are only consequences, so they are ignored. */
  end(why: string): void {
    if (this.ended) return;
    this.ended = true;
    this.exports = null;
    clearTimeout(this.timer);
    clearInterval(this.readings);
    this.fail(why);
  }

  private now(): number {
    const now = clock();
    if (this.readAt && now - this.readAt > minSleepMs) this.heldMs += now - this.readAt;
    this.readAt &&= now;
    return (this.heldAt || now) - this.heldMs;
  }

  /** Makes a live room skip the time in which the machine sleeps, as web/live/host/clock.go does. */
  private skipSleep(): void {
    this.readAt = clock();
    this.readings = setInterval(() => this.now(), minSleepMs / 5);
  }

  /** Copies bytes into the program's input buffer. Creates a new view each time: a call can invalidate old views. */
  private writeInput(bytes: Uint8Array): number {
    const at = this.exports!.input(bytes.length);
    new Uint8Array(this.exports!.mem.buffer, at, bytes.length).set(bytes);
    return bytes.length;
  }

  private outputView(length: number): Uint8Array {
    return new Uint8Array(this.exports!.mem.buffer, this.exports!.outputAt(), length);
  }

  /** Reports whether a call into the program succeeded. If the call failed, ends the program. */
  private check(code: number): boolean {
    if (code !== faulted) return true;
    this.broken(this.fault());
    return false;
  }

  private fault(): string {
    return decoder.decode(this.outputView(this.exports!.fault()).slice());
  }

  private broken = (why: string): void =>
    // A reason that starts with \x01 is a translatable message about the script, and is passed on unchanged.
    this.end(why.startsWith("\x01") ? why : fill(this.words.startAgain, why));

  /** Runs one tick of the program, forwards its output, and schedules the next tick. */
  run(): void {
    clearTimeout(this.timer);
    if (!this.exports) return;
    const rest = this.exports.tick(this.now());
    if (!this.check(rest)) return;
    this.drain();
    if (rest <= 0) {
      if (!this.due) this.soon.port2.postMessage(0);
      this.due = true;
    } else if (!this.heldAt) this.timer = setTimeout(() => this.run(), Math.max(shortestRestMs, rest));
  }

  /** Opens a session for a page and returns its id, or 0 on failure. */
  open(): number {
    const session = this.exports?.open() ?? faulted;
    return this.exports && this.check(session) ? session : 0;
  }

  /** Ends a session. If `polite` is true, the session's consumer leaves its group. */
  leave(session: number, polite: boolean): void {
    if (this.exports && this.check(this.exports.leave(session, Number(polite)))) this.run();
  }

  /**
   * Passes a packet to the program. If the packet is invalid, calls the callback `mind`, which by default ends the
   * program.
   */
  receive(packet: Uint8Array, session = 0, mind = this.broken): void {
    if (!this.exports) return;
    if (this.exports.receive(this.writeInput(packet), session) === faulted) mind(this.fault());
    this.run();
  }

  /** Calls `send` for each pending output packet of a session. A packet is valid only during that call. */
  output(send: (packet: Uint8Array) => void, session = 0): void {
    while (this.exports) {
      const length = this.exports.output(session);
      if (length === 0 || !this.check(length)) return;
      send(this.outputView(length));
    }
  }

  /** Runs a command line in a seat and returns the seat's response. */
  order(line: string): string {
    if (!this.exports) return this.words.notRunning;
    const length = this.exports.order(this.writeInput(encoder.encode(line)));
    if (!this.check(length)) return this.words.stopped;
    const answer = length > 0 ? decoder.decode(this.outputView(length).slice()) : "";
    this.run();
    return answer;
  }

  /** Calls a function of wasm/desk. It returns "" if the program has ended. */
  call(name: DeskFunction, input: string): string {
    const length = this.exports?.[name](this.writeInput(encoder.encode(input))) ?? 0;
    return length !== 0 && this.check(length) ? decoder.decode(this.outputView(length).slice()) : "";
  }

  /** Pauses or resumes the program's clock. The clock resumes at the time at which it was paused. */
  setClockPaused(on: boolean): void {
    if (on === this.heldAt > 0) return;
    if (!on) this.heldMs += clock() - this.heldAt;
    this.heldAt = on ? clock() : 0;
    this.run();
  }
}

async function compile(
  program: Start["wasm"],
  words: SourceWords,
  progress: (share: number) => void,
): Promise<WebAssembly.Module> {
  if (program instanceof WebAssembly.Module) return program;
  return typeof program === "string"
    ? compileFrom(program, progress, words.answered)
    : WebAssembly.compile(program);
}
