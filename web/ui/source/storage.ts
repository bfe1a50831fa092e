// The only module that uses the browser's storage (cmd/check/lint_ui_imports_test.go checks this). A browser can
// refuse storage, for example in a sandboxed frame, and every page must then still work.

/** How long a value lasts: in this "browser" for all its tabs, or only in this "tab", where it survives a reload. */
type Scope = "browser" | "tab";

const storageOf = (scope: Scope): Storage => (scope === "tab" ? sessionStorage : localStorage);

/** Returns a stored value, or null if the key has no value or storage is unavailable. */
export function load(scope: Scope, key: string): string | null {
  try {
    return storageOf(scope).getItem(key);
  } catch {
    return null;
  }
}

/** Returns a value that was stored as JSON, or null if the value is missing or damaged. */
export function loadJSON(scope: Scope, key: string): unknown {
  try {
    return JSON.parse(load(scope, key) ?? "null");
  } catch {
    return null;
  }
}

/** Stores a value, or removes the key if the value is null. Reports whether the browser accepted the change. */
export function save(scope: Scope, key: string, value: string | null): boolean {
  try {
    if (value === null) storageOf(scope).removeItem(key);
    else storageOf(scope).setItem(key, value);
    return true;
  } catch {
    return false;
  }
}
