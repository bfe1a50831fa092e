import { html, render } from "lit";
import { icons } from "../common/icons.ts";
import { words } from "../lang/top-bar.ts";
import { save } from "../source/storage.ts";
import { setCookie } from "./preferences.ts";
import { listen, openHelp } from "./shortcuts.ts";

// The menu in the top bar of every page has a theme switch and a language switch. The theme is stored in localStorage, and
// head.ts applies it before the first paint. The language is stored in a cookie, because the server renders the
// page.

function dark(): boolean {
  const chosen = document.documentElement.dataset["theme"];
  return chosen ? chosen === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
}

/** Switches between the light and the dark theme. */
function toggleTheme(): void {
  const theme = dark() ? "light" : "dark";
  document.documentElement.dataset["theme"] = theme;
  save("browser", "partita-theme", theme);
  draw();
}

let place: HTMLElement | null = null;

function draw(): void {
  if (!place) return;
  render(
    html`<button type="button" @click=${toggleTheme}>${dark() ? words.toLight : words.toDark}${icons.theme()}</button>
    <button type="button" aria-haspopup="dialog" popovertarget="site-menu" @click=${openHelp}>${words.help}<kbd aria-hidden="true">?</kbd></button>`,
    place,
  );
}

/** Stores the chosen language and loads the same page in that language. The run in the URL is preserved. */
function switchLanguage(link: HTMLAnchorElement, event: Event): void {
  if (!link.getAttribute("href")!.startsWith("?")) {
    // In a static export, each language has its own page. Let the browser follow the link.
    link.search = location.search;
    link.hash = location.hash;
    return;
  }
  event.preventDefault();
  setCookie("partita-lang", link.hreflang);
  const here = new URL(location.href);
  here.searchParams.delete("lang");
  history.replaceState(null, "", here);
  // A browser writes cookies asynchronously, possibly after it has requested the page. Reading document.cookie
  // forces the write to finish first.
  if (document.cookie) location.reload();
  else location.assign(`?lang=${link.hreflang}${location.hash}`); // cookies are disabled
}

/** Adds the switches to the page's top bar. */
export function topBar(): void {
  const bar = document.querySelector("header.top");
  if (!bar || place) return;
  place = bar.querySelector<HTMLElement>(".theme");
  listen();
  bar
    .querySelector<HTMLAnchorElement>("a.language")
    ?.addEventListener("click", (event) => switchLanguage(event.currentTarget as HTMLAnchorElement, event));
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", draw);
  draw();
}
