// Reports the goals of a figure or lesson to a learning platform as a SCORM 1.2 score. The platform provides its
// API in a parent or opener window. This non-module script runs after the browser has parsed the figure or lesson
// element, and before that element's own script (web/export_single_file.go).

import { words } from "./lang/scorm.ts";

/** The element that is graded. It dispatches partita-ready, and partita-goal when a goal is reached. */
export interface Marked extends HTMLElement {
  /** For each goal, whether it is currently reached. */
  readonly marks: boolean[];
  /** Shows an error message. */
  fail(text: string): void;
}

/** The SCORM 1.2 API of a learning platform. All arguments and results are strings. */
interface Platform {
  LMSInitialize(nothing: ""): string;
  LMSGetValue(name: string): string;
  LMSSetValue(name: string, value: string): string;
  LMSCommit(nothing: ""): string;
  LMSFinish(nothing: ""): string;
  LMSGetLastError(): string;
  LMSGetErrorString(code: string): string;
}

/** Reports whether a SCORM call succeeded. Some platforms return the boolean true instead of "true". */
const succeeded = (answer: unknown): boolean => String(answer) === "true";

/** Returns a window and all its parent windows, innermost first. */
const windowAndParents = (inner: Window): Window[] =>
  inner.parent === inner ? [inner] : [inner, ...windowAndParents(inner.parent)];

/**
 * Finds the platform's API. It searches parents and openers, because platforms open a lesson in an iframe or in a
 * popup.
 */
function find(): Platform | null {
  const mine = windowAndParents(window);
  const openers = mine.flatMap(({ opener }) => (opener ? windowAndParents(opener) : []));
  for (const at of [...mine, ...openers]) {
    try {
      const found = (at as Window & { API?: Platform }).API;
      if (found) return found;
    } catch {
      // Skip cross-origin windows, which throw on access.
    }
  }
  return null;
}

const marked = document.querySelector<Marked>("partita-figure, partita-lesson")!;

/** Returns the platform's error message for the last call. */
const refusal = (platform: Platform): string =>
  words.refused(platform.LMSGetErrorString(platform.LMSGetLastError()));

/** Formats a duration in ms as a SCORM timespan, such as 0000:12:59. */
function timespan(ms: number): string {
  const digits = (n: number, length = 2): string => String(Math.floor(n)).padStart(length, "0");
  const seconds = ms / 1000;
  return `${digits(seconds / 3600, 4)}:${digits((seconds / 60) % 60)}:${digits(seconds % 60)}`;
}

/** Reports this visit's progress to the platform. A lesson restarts on each visit, and the best score is kept. */
function reportProgress(platform: Platform): void {
  const check = (answer: unknown): void => {
    if (!succeeded(answer)) marked.fail(refusal(platform));
  };
  const set = (name: string, value: string | number): void =>
    check(platform.LMSSetValue(`cmi.${name}`, String(value)));

  const before = platform.LMSGetValue("cmi.suspend_data");
  let best = before.match(/\d+/g)?.length ?? 0;

  const report = (): void => {
    const { marks } = marked;
    const reached = marks.flatMap((met, i) => (met ? [i + 1] : []));
    if (reached.length < best) return;
    best = reached.length;
    if (marks.length > 0) {
      set("core.score.min", 0);
      set("core.score.max", 100);
      set("core.score.raw", Math.round((100 * best) / marks.length));
      set("suspend_data", reached.join(" "));
    }
    // Without goals, the lesson counts as completed as soon as the page is opened.
    const all = marks.length > 0 ? "passed" : "completed";
    set("core.lesson_status", best < marks.length ? "incomplete" : all);
    check(platform.LMSCommit(""));
  };

  marked.setAttribute("reached", before);
  addEventListener("partita-ready", report);
  addEventListener("partita-goal", report);
  addEventListener("pagehide", () => {
    set("core.session_time", timespan(performance.now()));
    set("core.exit", "suspend"); // otherwise the platform discards the saved progress
    check(platform.LMSFinish(""));
  });
}

const platform = find();
if (platform && succeeded(platform.LMSInitialize(""))) reportProgress(platform);
else addEventListener("partita-ready", () => marked.fail(platform ? refusal(platform) : words.alone));
