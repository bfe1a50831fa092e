// URLs of the server that rendered this page. Behind a proxy they may have a path prefix, which the page stores in
// a data attribute. A static site without a server also has a live room; see tabs.ts.

import { builtUrl, builtUrlIfAny } from "./source.ts";

/** Returns a server path, such as /present, with the proxy's path prefix. */
export const at = (path: string): string =>
  (globalThis.document?.documentElement.dataset["under"] ?? "") + path;

/** Reports whether the live room runs in a worker that this browser's tabs share, and not on a server. */
export const inTabs = (): boolean => builtUrlIfAny("tabs") !== undefined;

/** roomPage returns the URL of the live room's page, and seatPage returns the URL of a seat in it. */
export const roomPage = (): string => builtUrl("room");
export const seatPage = (): string => builtUrl("seat");
