import assert from "node:assert/strict";
import { test } from "node:test";
import { constants, deflateRawSync } from "node:zlib";
import { unpack } from "./decompress.ts";

const bytes = (size: number, step: number): Uint8Array =>
  Uint8Array.from({ length: size }, (_, i) => (i * i * step) >> 8);
const packAlone = (frame: Uint8Array): Uint8Array => Uint8Array.from([73, 0, ...deflateRawSync(frame)]);

/**
 * Compresses a frame in parts, as the server does. Each part's dictionary is the same part of the previous frame
 * (the parameter `before`).
 */
function packWithDictionary(frame: Uint8Array, before: Uint8Array, parts: number): Uint8Array {
  const cut = (all: Uint8Array, i: number): Uint8Array =>
    all.subarray(Math.floor((all.length * i) / parts), Math.floor((all.length * (i + 1)) / parts));
  const packed = [73, parts];
  for (let i = 0; i < parts; i++) {
    const dictionary = cut(before, i).subarray(-32768);
    const bytes = deflateRawSync(cut(frame, i), {
      finishFlush: constants.Z_SYNC_FLUSH,
      ...(dictionary.length > 0 && { dictionary }),
    });
    packed.push(...new Uint8Array(Uint32Array.of(bytes.length).buffer), ...bytes);
  }
  return Uint8Array.from(packed);
}

test("a packed frame, alone and behind another", async () => {
  for (const size of [0, 1, 30_000, 70_000]) {
    const before = bytes(size, 7);
    const next = Uint8Array.from([...before.subarray(0, size / 2), 1, 2, 3, ...before.subarray(size / 2)]);
    assert.deepEqual(await unpack(packAlone(next), before), next);
    for (const parts of [1, 3, 6])
      assert.deepEqual(await unpack(packWithDictionary(next, before, parts), before), next);
  }
});

test("bytes that are no packed frame are refused", async () => {
  await assert.rejects(unpack(Uint8Array.from([73, 0, 7, 7, 7, 7]), new Uint8Array()));
});
