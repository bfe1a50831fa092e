/** The maximum size of a stored (uncompressed) DEFLATE block, in bytes. */
const maxBlockBytes = 65535;

/** Returns the start of part i when a packet is split into equal parts. See Part in engine/room/protocol.go. */
const partStart = (length: number, i: number, parts: number): number => Math.floor((length * i) / parts);

/**
 * Decompresses a frame packet that the server has compressed (engine/room/protocol.go).
 *
 * Each part uses the same part of the previous frame, `before`, as its dictionary. The browser's
 * DecompressionStream accepts no dictionary, so those bytes are written first, as stored blocks (RFC 1951, 3.2.4).
 */
export async function unpack(packed: Uint8Array, before: Uint8Array): Promise<Uint8Array> {
  const parts = packed[1] ?? 0;
  const stream = new DecompressionStream("deflate-raw");
  const all = new Response(stream.readable).arrayBuffer();
  const writer = stream.writable.getWriter();
  const write = (bytes: Uint8Array): void =>
    // Ignore write errors here: awaiting `all` reports them.
    void writer.write(bytes as Uint8Array<ArrayBuffer>).catch(() => {});
  if (parts === 0) write(packed.subarray(2));
  const view = new DataView(packed.buffer, packed.byteOffset, packed.byteLength);
  for (let i = 0, at = 2; i < parts; i++) {
    const end = partStart(before.length, i + 1, parts);
    for (let from = partStart(before.length, i, parts); from < end; from += maxBlockBytes) {
      const block = before.subarray(from, Math.min(from + maxBlockBytes, end));
      const size = block.length;
      write(new Uint8Array([0, size & 255, size >> 8, ~size & 255, (~size >> 8) & 255]));
      write(block);
    }
    const size = view.getUint32(at, true);
    write(packed.subarray(at + 4, at + 4 + size));
    at += 4 + size;
  }
  if (parts > 0) write(new Uint8Array([3, 0])); // an empty final block ends the stream
  writer.close().catch(() => {});
  const bytes = new Uint8Array(await all);
  if (parts === 0) return bytes;
  const frame = new Uint8Array(bytes.length - before.length);
  for (let i = 0; i < parts; i++) {
    const at = partStart(frame.length, i, parts);
    const end = partStart(frame.length, i + 1, parts);
    frame.set(
      bytes.subarray(
        partStart(before.length, i + 1, parts) + at,
        partStart(before.length, i + 1, parts) + end,
      ),
      at,
    );
  }
  return frame;
}
