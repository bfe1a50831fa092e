import { translate } from "../lang/sentences.ts";
import { words } from "../lang/source.ts";
import type { Countdown } from "./frame.ts";

/** The error for bytes that this page cannot decode as a frame. Its message is shown to the user. */
export class FrameError extends Error {}

/**
 * Reads the fields of a frame one by one. It caches the decoded strings of the last frame, because most strings
 * keep their value and index from frame to frame. The engine's sentences are translated into the page's language.
 */
export class FieldReader {
  private bytes: Uint8Array = new Uint8Array();
  private view: DataView = new DataView(this.bytes.buffer);
  private at = 0;
  private time = 0; // the frame's time; 0 for a seat's frame
  private strings: string[] = [];
  private spans: Uint8Array[] = [];
  private decoder = new TextDecoder();

  /** Decodes the bytes by calling the function `read`. */
  decode<T>(bytes: Uint8Array, version: number, read: (r: FieldReader) => T): T {
    this.bytes = bytes;
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    this.at = 0;
    this.time = 0;
    try {
      if (this.u32() !== version) throw new FrameError(words.otherVersion);
      this.readStrings();
      return read(this);
    } catch (error) {
      if (error instanceof RangeError) {
        throw new FrameError(words.cutShort);
      }
      throw error;
    }
  }

  private readStrings(): void {
    const count = this.u16();
    this.strings.length = Math.min(this.strings.length, count);
    this.spans.length = this.strings.length;
    for (let i = 0; i < count; i++) {
      const size = this.u16();
      if (this.at + size > this.bytes.length) throw new RangeError("strings");
      const span = this.bytes.subarray(this.at, this.at + size);
      this.at += size;
      const old = this.spans[i];
      if (!old || !same(old, span)) this.strings[i] = translate(this.decoder.decode(span));
      this.spans[i] = span;
    }
  }

  u8(): number {
    return this.view.getUint8(this.at++);
  }

  flag(): boolean {
    return this.u8() !== 0;
  }

  u16(): number {
    return this.view.getUint16((this.at += 2) - 2, true);
  }

  u32(): number {
    return this.view.getUint32((this.at += 4) - 4, true);
  }

  i32(): number {
    return this.view.getInt32((this.at += 4) - 4, true);
  }

  number(): number {
    return this.view.getFloat64((this.at += 8) - 8, true);
  }

  text(): string {
    return this.strings[this.u16()] ?? "";
  }

  /** Reads the frame's time and stores it for the countdowns that follow. */
  now(): number {
    return (this.time = this.number());
  }

  countdown(): Countdown {
    const due = this.number();
    const total = this.i32();
    return { left: total ? due - this.time : 0, total };
  }

  list<T>(read: (r: FieldReader) => T): T[] {
    const items = new Array<T>(this.u16());
    for (let i = 0; i < items.length; i++) items[i] = read(this);
    return items;
  }
}

function same(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
