import { words } from "../lang/source.ts";
import { From } from "../shared/constants.ts";
import { beginBusy, busy } from "./busy.ts";
import type { Frame, Note } from "./frame.ts";
import { FrameReader } from "./frame-reader.ts";
import {
  askPacket,
  comparisonPacket,
  helloPacket,
  type LineResult,
  pullPacket,
  readAnswer,
  readError,
  readResult,
  readWelcome,
  scriptPacket,
} from "./packets.ts";
import type { Source, SourceState } from "./source.ts";

/** The room's response to a query. */
export interface Answer {
  failed: boolean;
  text: string;
}

/** The interval between frame requests, in ms. Shapes glide between two frames. */
const restMs = 100;

/** A picture with more shapes does not glide, and comes half as often. A slow processor could not keep up. */
export const maxGliding = 300;

/** The number of newest records of each partition that the panels show. The picture can ask for more. */
const cells = 24;

/** The number of event sentences that a session keeps for a listener that is set later. */
const maxUnheard = 300;

/**
 * One viewer's session with a room. It sends the hello packet. It then requests (pulls) ten frames a
 * second, with at most one request in flight. It also matches results to the scripts that were
 * sent.
 */
export class Session {
  frame: Frame | null = null;
  /** The newest frame of the comparison run; null without a comparison. */
  beside: Frame | null = null;
  state: SourceState = { kind: "opening" };
  /** The only topic to show; empty: the room chooses. */
  topic = "";
  /** Returns the picture to ask for, or ""; see View in engine/explain/stage. */
  layout: () => string = () => "";
  /** Called with each new frame, in an animation frame of the browser. */
  ondraw: (frame: Frame) => void = () => {};
  /** Called like ondraw, but with the frame of the comparison run. */
  onbeside: (frame: Frame) => void = () => {};
  onstate: (state: SourceState) => void = () => {};
  /** Called with the user's permission level when the room's welcome packet arrives. */
  onstanding: (standing: number) => void = () => {};
  /** Called with new event sentences. The first call also gets the sentences that came before it was set. */
  onnotes: ((notes: Note[]) => void) | null = null;
  onerror: (text: string) => void = () => {};

  private reader = new FrameReader();
  private besideReader = new FrameReader();
  private besideFresh = false;
  private pulled = false;
  private pulledAt = 0;
  private subject = ""; // the topic and the picture of the last pull
  private fresh = false;
  // The sequence number of the newest event sentence that has arrived.
  private seen = 0;
  private unheard: Note[] = []; // the event sentences that came while onnotes was not set
  private scripts = 0;
  private waiting = new Map<number, (results: LineResult[]) => void>();
  private asked = new Map<number, (answer: Answer) => void>();
  private looks: ((frame: Frame) => void)[] = [];
  private loop = 0; // the animation frame that is requested, or 0
  private timer: ReturnType<typeof setTimeout> | undefined;
  private resting = false;
  private closed = false;
  private pulls = 0; // the number of pulls so far
  private duePull = 0; // the number of the first pull whose frame shows all changes
  private answeredPull = 0; // the number of the pull that the newest frame answers
  private answeredBesidePull = 0; // the same number for the comparison run
  private endBusy: (() => void) | null = null; // set while the page waits for the frame of duePull

  /** The parameter `first` is an encoded frame to draw until the room sends a frame. */
  constructor(
    private source: Source,
    first: Uint8Array | null = null,
  ) {
    source.onpacket = (packet) => this.receive(packet);
    source.onstate = (state) => this.change(state);
    if (first) queueMicrotask(() => this.applyFrame(first)); // wait until the caller has set its callbacks
    this.refresh();
  }

  /** Whether a change has yet to be drawn; see source/busy.ts. */
  get isBusy(): boolean {
    return this.endBusy !== null;
  }

  /** Runs script lines in the room and returns their results. The page is busy until it has drawn their effect. */
  run(lines: string): Promise<LineResult[]> {
    return busy(this.read(lines).finally(() => this.refresh()));
  }

  /** Runs script lines that change nothing, and returns their results. */
  read(lines: string): Promise<LineResult[]> {
    if (this.state.kind !== "open") {
      return Promise.resolve([{ line: 1, failed: true, text: words.noConnection }]);
    }
    const number = ++this.scripts;
    return new Promise((resolve) => {
      this.waiting.set(number, resolve);
      this.source.send(scriptPacket(number, lines));
    });
  }

  /** Sends the room a read-only query (engine/room/query.go). */
  ask(question: string): Promise<Answer> {
    if (this.state.kind !== "open") return Promise.resolve({ failed: true, text: words.noConnection });
    const number = ++this.scripts;
    return new Promise((resolve) => {
      this.asked.set(number, resolve);
      this.source.send(askPacket(number, question));
    });
  }

  /** Requests and returns the room's current frame. It works even while the session rests. */
  look(): Promise<Frame> {
    return new Promise((resolve) => {
      this.looks.push(resolve);
      this.sendPull();
    });
  }

  /** While a session rests, it pulls a frame only when the page wants another picture, such as after a resize. */
  setResting(on: boolean): void {
    this.resting = on;
    this.wake();
  }

  /** Requests a frame at once, and marks the page as busy until that frame is drawn. */
  refresh(): void {
    if (this.closed || this.state.kind === "failed" || this.state.kind === "reconnecting") return;
    this.endBusy ??= beginBusy();
    this.duePull = this.pulls + 1; // a frame that is on its way can be older than the change
    this.pull();
    this.wake();
  }

  private stopBusy(): void {
    this.endBusy?.();
    this.endBusy = null;
  }

  /**
   * Draws what has arrived, and looks again at what the page wants. A session asks for no animation frames in between,
   * so that the browser can glide the shapes without its main thread.
   */
  private wake(): void {
    // A request that is cancelled and made again can be put off without end, if frames keep arriving.
    if (!this.closed) this.loop ||= requestAnimationFrame(this.handleAnimationFrame);
  }

  close(): void {
    this.closed = true;
    this.stopBusy();
    clearTimeout(this.timer);
    cancelAnimationFrame(this.loop);
    this.source.close();
  }

  private change(state: SourceState): void {
    this.state = state;
    this.pulled = false;
    if (state.kind === "open") {
      this.source.send(helloPacket());
      this.refresh();
    } else {
      this.stopBusy(); // no frame will come
      for (const resolve of this.waiting.values()) {
        resolve([{ line: 1, failed: true, text: words.lostBefore }]);
      }
      this.waiting.clear();
      for (const resolve of this.asked.values()) resolve({ failed: true, text: words.noConnection });
      this.asked.clear();
    }
    this.onstate(state);
  }

  private get wanted(): string {
    const layout = this.layout();
    return layout ? `${this.topic}\n${layout}` : this.topic;
  }

  private sendPull(): void {
    this.pulls++;
    this.subject = this.wanted;
    this.source.send(pullPacket(cells, this.subject));
  }

  /** Requests a frame if one is due, or if the page wants another picture. */
  private pull = (): void => {
    const now = performance.now();
    clearTimeout(this.timer);
    if (this.pulled || this.state.kind !== "open" || this.closed) return;
    const rest = (this.frame?.stage.shapes.length ?? 0) > maxGliding ? 2 * restMs : restMs;
    const isUrgent = this.subject !== this.wanted || this.pulls < this.duePull;
    if (!isUrgent && this.resting && this.frame && !this.isBusy) return;
    if (!isUrgent && now - this.pulledAt < rest) {
      this.timer = setTimeout(this.pull, Math.ceil(this.pulledAt + rest - now));
      return;
    }
    this.pulled = true;
    this.pulledAt = now;
    this.sendPull();
    if (this.frame?.compared) this.source.send(comparisonPacket());
  };

  private handleAnimationFrame = (): void => {
    const { fresh, besideFresh } = this;
    this.loop = 0;
    this.fresh = this.besideFresh = false;
    if (!this.frame?.compared) this.beside = null;
    try {
      if (fresh && this.frame) this.ondraw(this.frame);
      if (besideFresh && this.beside) this.onbeside(this.beside);
    } finally {
      const drawn = Math.min(this.answeredPull, this.frame?.compared ? this.answeredBesidePull : Infinity);
      if (drawn >= this.duePull) this.stopBusy();
      this.pull(); // even if drawing threw an error
    }
  };

  private receive(packet: Uint8Array): void {
    switch (packet[0]) {
      case From.frame:
        this.pulled = false;
        this.answeredPull = this.pulls;
        this.applyFrame(packet.subarray(1));
        break;
      case From.beside:
        this.decode(() => (this.beside = this.besideReader.frame(packet.subarray(1))));
        this.besideFresh = true;
        this.answeredBesidePull = this.answeredPull;
        this.wake();
        break;
      case From.result: {
        const { number, results } = readResult(packet);
        this.waiting.get(number)?.(results);
        this.waiting.delete(number);
        break;
      }
      case From.answer: {
        const { number, ...answer } = readAnswer(packet);
        this.asked.get(number)?.(answer);
        this.asked.delete(number);
        break;
      }
      case From.welcome:
        this.onstanding(readWelcome(packet).standing);
        break;
      case From.error:
        this.onerror(readError(packet));
        break;
    }
  }

  private applyFrame(bytes: Uint8Array): void {
    const frame = this.decode(() => this.reader.frame(bytes));
    if (!frame) return;
    this.frame = frame;
    this.fresh = true;
    this.wake();
    if (frame.lastNote < this.seen) this.seen = 0; // the room has restarted
    const news = [...this.unheard, ...frame.notes.filter((note) => note.seq > this.seen)];
    this.unheard = this.onnotes ? [] : news.slice(-maxUnheard);
    this.seen = frame.lastNote;
    if (news.length > 0) this.onnotes?.(news);
    for (const resolve of this.looks.splice(0)) resolve(frame);
  }

  /**
   * Calls the given function to decode a frame, and returns the frame. If decoding fails, it ends the session and
   * returns null.
   */
  private decode(read: () => Frame): Frame | null {
    try {
      return read();
    } catch (error) {
      this.source.close();
      this.change({ kind: "failed", why: error instanceof Error ? error.message : String(error) });
      return null;
    }
  }
}
