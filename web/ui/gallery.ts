// Entry point of the gallery. The address names the chosen figure, so links, Back and a page without scripts all work.

import "./editor/export.ts";
import type { PartitaTake } from "./editor/export.ts";
import { topBar } from "./page/top-bar.ts";

/** Lets the chosen figure run. The others have no element that would load an engine. */
function showChosen(): void {
  document.querySelector(".shown partita-embed")?.remove();
  const section = document.getElementById(location.hash.slice(1));
  const shown = section?.querySelector(".shown");
  if (!section || !shown) return;
  const figure = document.createElement("partita-embed");
  figure.setAttribute("height", "auto");
  figure.append(...[...shown.children].map((part) => part.cloneNode(true)));
  shown.append(figure);
  section.querySelector<PartitaTake>("partita-take")!.text = figure.textContent!;
  section.focus({ preventScroll: true });
}

topBar();
addEventListener("hashchange", showChosen);
showChosen();
