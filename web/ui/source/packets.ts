// The packets of the session protocol (engine/room/protocol.go). A packet has one byte for its type, followed by
// little-endian fields.

import { translate } from "../lang/sentences.ts";
import { protocolVersion, Role, To } from "../shared/constants.ts";

/** The result of one script line. */
export interface LineResult {
  line: number;
  failed: boolean;
  text: string;
  sequel?: { kind: SequelKind; text: string }; // how a console goes on after the line
}

/** The kinds of sequel; see SequelKind in engine/console/shell. */
export const SequelKind = { unfinished: 2, kept: 3, repeating: 4 } as const;
export type SequelKind = (typeof SequelKind)[keyof typeof SequelKind];

export interface Welcome {
  session: number;
  time: number;
  standing: number; // the user's permission level, a value of the enum Standing
  name: string;
}

const encoder = new TextEncoder();
const decoder = new TextDecoder();

function packet(type: number, fixed: number, text: string): { bytes: Uint8Array; view: DataView } {
  const tail = encoder.encode(text);
  const bytes = new Uint8Array(1 + fixed + tail.length);
  bytes[0] = type;
  bytes.set(tail, 1 + fixed);
  return { bytes, view: new DataView(bytes.buffer) };
}

/** Returns the hello packet of a viewer. A seat's hello packet is built in Go (engine/room/protocol.go). */
export function helloPacket(): Uint8Array {
  return Uint8Array.of(To.hello, protocolVersion, Role.viewer, 0);
}

export function scriptPacket(number: number, lines: string): Uint8Array {
  const { bytes, view } = packet(To.script, 4, lines);
  view.setUint32(1, number, true);
  return bytes;
}

/** Returns the packet for a read-only query (engine/room/query.go). */
export function askPacket(number: number, question: string): Uint8Array {
  const { bytes, view } = packet(To.ask, 4, question);
  view.setUint32(1, number, true);
  return bytes;
}

export function pullPacket(cells: number, topic: string): Uint8Array {
  const { bytes, view } = packet(To.pull, 2, topic);
  view.setUint16(1, cells, true);
  return bytes;
}

/** Returns the packet that requests a frame of the comparison run. */
export function comparisonPacket(): Uint8Array {
  return packet(To.beside, 0, "").bytes;
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

export function readWelcome(bytes: Uint8Array): Welcome {
  const view = viewOf(bytes);
  return {
    session: view.getUint32(1, true),
    time: view.getFloat64(5, true),
    standing: view.getUint8(13),
    name: decoder.decode(bytes.subarray(14)),
  };
}

export function readResult(bytes: Uint8Array): { number: number; results: LineResult[] } {
  const view = viewOf(bytes);
  const results: LineResult[] = [];
  for (let at = 5; at < bytes.length; ) {
    const length = view.getUint32(at + 5, true);
    const kind = view.getUint8(at);
    const text = decoder.decode(bytes.subarray(at + 9, at + 9 + length));
    if (kind > 1) results.at(-1)!.sequel = { kind: kind as SequelKind, text };
    else results.push({ failed: kind !== 0, line: view.getUint32(at + 1, true), text: translate(text) });
    at += 9 + length;
  }
  return { number: view.getUint32(1, true), results };
}

export function readAnswer(bytes: Uint8Array): { number: number; failed: boolean; text: string } {
  const failed = bytes[5] !== 0;
  const text = decoder.decode(bytes.subarray(6));
  return { number: viewOf(bytes).getUint32(1, true), failed, text: failed ? translate(text) : text };
}

/** Returns the text of a FromError packet, which says what was wrong and what to do. */
export function readError(bytes: Uint8Array): string {
  return decoder.decode(bytes.subarray(1));
}
