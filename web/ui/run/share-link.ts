// This file encodes a run's script in the URL fragment, which the browser never sends to a server. A short script
// is stored as text, and a long script is compressed. Both forms have a checksum. In the short form, the checksum
// and the length come first, so that a truncated link can be detected.

import { words } from "../lang/share.ts";

/** The maximum length of a link. Longer links are refused, because some programs would not keep them intact. */
const maxLinkLength = 60_000;
const maxShortLength = 400;
/** The maximum size of a script in a link, in bytes. */
const maxScriptBytes = 1_000_000;
/**
 * The number of bytes to decompress at a time. With small pieces, the text in front of a damaged spot can still be
 * recovered.
 */
const pieceBytes = 256;
const plain = "#script";
const plainParts = /^(?:\.([^=]{4})([^=]+))?=(.*)$/s; // checksum, length and text; old links have only the text
const packed = "#run=";
const sumMark = "~";

/** A script that could not be played, and the reason. */
export interface Wrong {
  why: string;
  script: string;
  line?: number | undefined; // the number of the faulty line, starting at 1
}

/** Replaces the run with a script. Returns the script's error, or null on success. */
export type Play = (script: string) => Promise<Wrong | null>;

/** The error for a damaged link. The field `script` holds the part of the script that could be recovered. */
export class BadLink extends Error {
  constructor(
    message: string,
    readonly script: string,
  ) {
    super(message);
  }
}

/** Returns the URL fragment that encodes a script. Throws if the fragment would be too long. */
export async function fragmentOf(script: string): Promise<string> {
  const text = new TextEncoder().encode(script);
  if (script.length <= maxShortLength)
    return `${plain}.${shortSum(text)}${script.length.toString(36)}=${encodeURIComponent(script)}`;
  const bytes = new Uint8Array(
    await new Response(
      new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw")),
    ).arrayBuffer(),
  );
  let letters = "";
  for (const byte of bytes) letters += String.fromCharCode(byte);
  const fragment =
    packed +
    btoa(letters).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "") +
    sumMark +
    sumOf(text);
  if (fragment.length > maxLinkLength) throw new Error(words.tooLong);
  return fragment;
}

/** Returns the script in a URL fragment, or null if it contains no run. Rejects with a BadLink if it is damaged. */
export async function scriptOf(fragment: string): Promise<string | null> {
  if (fragment.startsWith(plain)) return fromPlain(fragment.slice(plain.length));
  if (fragment.startsWith(packed)) return fromPacked(fragment.slice(packed.length));
  if (packed.startsWith(fragment) && fragment.startsWith("#run")) throw new BadLink(words.cutOff, "");
  return null;
}

/**
 * Plays the run that a fragment contains, if any. On failure, returns the error and the recovered part of the
 * script.
 */
export async function playLink(fragment: string, play: Play): Promise<Wrong | null> {
  try {
    const script = await scriptOf(fragment);
    return script === null ? null : await play(script);
  } catch (error) {
    const { message, script } = error as BadLink;
    return { why: message, script: script || location.href };
  }
}

function fromPlain(rest: string): string {
  const [, sum, size, text] = plainParts.exec(rest) ?? [];
  if (text === undefined) throw new BadLink(rest.includes("=") ? words.changed : words.cutOff, "");
  const length = size ? parseInt(size, 36) : 0; // the script's length; 0 for an old link without it
  let script = decoded(text);
  for (let cut = 1; script === null && length > 0 && cut < maxEncodedCharLength; cut++)
    script = decoded(text.slice(0, -cut));
  if (script !== null && script.length < length) throw new BadLink(words.cutOff, script);
  script = decoded(text);
  if (script === null)
    throw new BadLink(
      words.noText,
      text.replace(/%[0-7][\da-f]|%[c-f][\da-f](?:%[89ab][\da-f])+/gi, (run) => decoded(run) ?? run),
    );
  if (script.length > maxScriptBytes) throw new BadLink(words.longLink, script.slice(0, maxScriptBytes));
  if (sum && (script.length !== length || shortSum(new TextEncoder().encode(script)) !== sum))
    throw new BadLink(words.changed, script);
  return script;
}

/** The maximum length of one percent-encoded character: four UTF-8 bytes, each written like %F0. */
const maxEncodedCharLength = 12;

function decoded(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}

async function fromPacked(text: string): Promise<string> {
  const [letters = "", sum] = text.split(sumMark);
  const odd = /[^A-Za-z0-9_-]/.exec(letters);
  const base64 = (odd ? letters.slice(0, odd.index) : letters).replaceAll("-", "+").replaceAll("_", "/");
  const whole = base64.length % 4 === 1 ? base64.slice(0, -1) : base64;
  const { bytes, wrong } = await unpack(Uint8Array.from(atob(whole), (c) => c.charCodeAt(0)));
  const script = new TextDecoder().decode(bytes);
  if (odd) throw new BadLink(words.oddLetter(odd[0], packed.length + odd.index + 1), script);
  if (wrong === "long") throw new BadLink(words.longLink, script);
  if (wrong === "cut" || (whole !== base64 && sum === undefined)) throw new BadLink(words.cutOff, script);
  if (wrong || script.includes("\ufffd") || (sum !== undefined && sum !== sumOf(bytes)))
    throw new BadLink(words.changed, script);
  return script;
}

/**
 * Decompresses as many bytes as possible. The result field `wrong` says why the rest could not be decompressed; it
 * is "" on success.
 */
async function unpack(
  bytes: Uint8Array<ArrayBuffer>,
): Promise<{ bytes: Uint8Array<ArrayBuffer>; wrong: "" | "cut" | "changed" | "long" }> {
  const stream = new DecompressionStream("deflate-raw");
  const writer = stream.writable.getWriter();
  let wrong: "" | "cut" | "changed" | "long" = "";
  const fed = (async () => {
    try {
      for (let at = 0; at < bytes.length; at += pieceBytes)
        await writer.write(bytes.subarray(at, at + pieceBytes));
    } catch {
      wrong ||= "changed";
      return;
    }
    // Let the stream's reader take the output so far, because an error in writer.close() would discard that
    // output.
    await new Promise((resolve) => setTimeout(resolve));
    await writer.close().catch(() => (wrong ||= "cut"));
  })();
  const pieces: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  const reader = stream.readable.getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      pieces.push(next.value);
      size += next.value.length;
      if (size <= maxScriptBytes) continue;
      wrong = "long";
      await reader.cancel();
      break;
    }
  } catch {
    // Ignore the error: the writer above has stored its cause in the variable `wrong`.
  }
  await fed;
  return { bytes: new Uint8Array(await new Blob(pieces).arrayBuffer()).subarray(0, maxScriptBytes), wrong };
}

/** Returns the last four characters of the checksum. They are enough, because a short link also has the length. */
const shortSum = (bytes: Uint8Array): string => sumOf(bytes).padStart(4, "0").slice(-4);

/** Returns the FNV-1a checksum of bytes in base 36. It detects links that were changed. */
export function sumOf(bytes: Uint8Array): string {
  let sum = 0x811c9dc5;
  for (const byte of bytes) sum = Math.imul(sum ^ byte, 0x01000193);
  return (sum >>> 0).toString(36);
}
