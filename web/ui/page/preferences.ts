import { at } from "../source/address.ts";
import { load, save } from "../source/storage.ts";

/**
 * Reports whether shortcuts without Ctrl or Alt are enabled. With an argument, it also changes this user
 * preference.
 */
export function singleKeys(on?: boolean): boolean {
  if (on !== undefined) save("browser", "partita-single-keys", on ? "on" : "off");
  return load("browser", "partita-single-keys") !== "off";
}

/** Returns the name of the drawer that was open last, so that it can be reopened; "" if none was open. */
export const savedDrawer = (): string => load("browser", "partita-drawer") ?? "";
export const saveDrawer = (name: string): void => void save("browser", "partita-drawer", name);

const yearS = 365 * 24 * 3600;

/** Stores a choice that the server needs for rendering a page. */
export function setCookie(name: string, value: string): void {
  // biome-ignore lint/suspicious/noDocumentCookie: not every browser has the Cookie Store.
  document.cookie = `${name}=${value}; path=${at("/")}; max-age=${yearS}; samesite=lax`;
}
