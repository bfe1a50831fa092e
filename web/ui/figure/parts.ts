// Where a figure's engine comes from. Mostly it is fetched, and the browser keeps it. A page
// from a file, or in a sandbox, may fetch nothing and start no worker from an address; but it
// may load a plain script, so there is one that carries all of it.

import { words } from "../lang/figure.ts";
import { fill } from "../lang/fill.ts";
import type { Parts } from "../source/engine-source.ts";
import { builtUrl } from "../source/source.ts";

/** The engine as a script brings it along (web/carried.go). */
interface Carried {
  worker: string; // its code
  wasm: string; // gzip in base64
}

const here = globalThis as { partitaCarried?: Carried };

async function unpack(text: string): Promise<ArrayBuffer> {
  const bytes = Uint8Array.from(atob(text), (c) => c.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
}

/** Loads the script that carries the engine. */
function load(src: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const script = document.createElement("script");
    script.src = src;
    script.onload = () => resolve();
    script.onerror = () => reject(new Error(fill(words.notHere, src)));
    document.head.append(script);
  });
}

async function unpackAll({ worker, wasm }: Carried): Promise<Parts> {
  const url = URL.createObjectURL(new Blob([worker], { type: "text/javascript" }));
  return { worker: () => new Worker(url), wasm: await unpack(wasm) };
}

let carried: Promise<Parts> | null = null;

/** What a figure has compiled, by URL, for those beside it. */
interface Compiled {
  partitaCompiled?: Record<string, Promise<WebAssembly.Module>>;
}

/**
 * The engine, compiled once for all figures of a page: they have one origin, so each can see
 * the others. Compiled anew it would take 25 MB and a second of the processor's each time.
 */
function compiled(url: string): Promise<WebAssembly.Module> {
  for (let i = 0; i < parent.length; i++) {
    try {
      const beside = (parent[i] as Window & Compiled).partitaCompiled?.[url];
      if (beside) return beside;
    } catch {
      // A frame of another origin.
    }
  }
  const own = ((globalThis as Compiled).partitaCompiled ??= {});
  return (own[url] ??= WebAssembly.compileStreaming(fetch(url)));
}

/** The parts of the engine, in the way that this page may have them. */
export async function findParts(): Promise<Parts> {
  if (here.partitaCarried) return (carried ??= unpackAll(here.partitaCarried));
  if (origin !== "null") {
    const wasm = builtUrl("wasm");
    return {
      worker: () => new Worker(builtUrl("worker")),
      wasm: await compiled(wasm).catch(() => wasm), // the worker tries again, and says what is wrong
    };
  }
  await load(builtUrl("carried"));
  return (carried = unpackAll(here.partitaCarried!));
}
