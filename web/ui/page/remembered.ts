/**
 * Stores value in localStorage if it is given, and returns the stored value. Returns null if storage is
 * unavailable.
 */
function remembered(key: string, value?: string): string | null {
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
