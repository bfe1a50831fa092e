import { words } from "../lang/lesson-list.ts";
import { busy } from "../source/busy.ts";
import { answered, mark, saveAnswered } from "./progress.ts";

/** Returns a URL that contains the list of completed lessons. */
const linkOf = (page: string): string => `${page}#answered=${answered().join(",")}`;

/**
 * Adds the completed lessons from a link's fragment to the stored list. Reports whether the fragment had such a
 * list.
 */
function importProgress(fragment: string): boolean {
  const list = /^#answered=([a-z0-9,-]+)$/.exec(fragment)?.[1]?.split(",");
  if (!list) return false;
  saveAnswered([...new Set([...answered(), ...list])]);
  return true;
}

const button = (text: string, act: (button: HTMLButtonElement) => void): HTMLButtonElement => {
  const made = document.createElement("button");
  made.type = "button";
  made.textContent = text;
  made.addEventListener("click", () => act(made));
  return made;
};

/** Sets up the page that lists all lessons: the search and, if the user has completed lessons, the progress. */
export function shelf(): void {
  const page = document.querySelector<HTMLElement>(".shelf");
  if (!page) return;
  const box = page.querySelector<HTMLElement>("search");
  if (box) void busy(import("./search.ts")).then(({ search }) => search(page, box, words));
  if (box?.querySelector(".reading"))
    void busy(import("./log-answer.ts")).then(({ answerLogs }) => answerLogs(page, words));
  if (importProgress(location.hash)) history.replaceState(null, "", location.pathname + location.search);
  mark();
  if (!page.querySelector("li.answered")) return;
  // The red button leads to the first open lesson of the course, or else to the first open lesson after it.
  const here = page.querySelector("li[data-name]:not(.answered)");
  const on = page.querySelector<HTMLAnchorElement>(".course .primary")!;
  on.hidden = !here;
  if (here) {
    here.classList.add("here");
    on.href = here.querySelector("a")!.href;
    on.textContent = here.closest(".course")
      ? words.goOn(here.querySelector("i")!.textContent!)
      : words.further;
  }
  const foot = document.createElement("footer");
  foot.append(
    button(words.copy, (it) => {
      const link = linkOf(location.href.replace(/#.*/, ""));
      void navigator.clipboard.writeText(link).then(
        () => (it.textContent = words.copied),
        () => location.replace(link), // if copying fails, show the link in the address bar
      );
    }),
    button(words.forget, () => {
      saveAnswered([]);
      location.reload();
    }),
  );
  page.append(foot);
}
