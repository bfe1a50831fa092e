import { at } from "../source/address.ts";

/**
 * Stores value in localStorage if it is given, and returns the stored value. Returns null if storage is
 * unavailable.
 */
export function remembered(key: string, value?: string): string | null {
  try {
    if (value !== undefined) localStorage.setItem(key, value);
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/**
 * Reports whether shortcuts without Ctrl or Alt are enabled. With an argument, it also changes this user
 * preference.
 */
export const singleKeys = (on?: boolean): boolean =>
  remembered("partita-single-keys", on === undefined ? on : on ? "on" : "off") !== "off";

/** Returns the name of the drawer that was open last, so that it can be reopened; "" if none was open. */
export const savedDrawer = (): string => remembered("partita-drawer") ?? "";
export const saveDrawer = (name: string): void => void remembered("partita-drawer", name);

const yearS = 365 * 24 * 3600;

/** Stores a choice that the server needs for rendering a page. An empty value removes the choice. */
export function setCookie(name: string, value: string): void {
  // biome-ignore lint/suspicious/noDocumentCookie: not every browser has the Cookie Store.
  document.cookie = `${name}=${value}; path=${at("/")}; max-age=${value ? yearS : 0}; samesite=lax`;
}

/** Stores whether the start page opens the whole playground instead of the first view. */
export const rememberWholePlayground = (on: boolean): void => setCookie("partita-whole", on ? "1" : "");
