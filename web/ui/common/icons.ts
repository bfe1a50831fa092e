import { html, type SVGTemplateResult, svg, type TemplateResult } from "lit";

// Small icons in the colour of the surrounding text. An icon never carries meaning alone: it always has a word
// beside it or in the label of its button.

export const icon = (body: SVGTemplateResult, size = 16): TemplateResult =>
  html`<svg class="icon" width=${size} height=${size} viewBox="0 0 16 16" aria-hidden="true" focusable="false">${body}</svg>`;

export const stroke = (d: string, width = 1.6): SVGTemplateResult =>
  svg`<path d=${d} fill="none" stroke="currentColor" stroke-width=${width} stroke-linecap="round" stroke-linejoin="round"></path>`;
const fill = (d: string): SVGTemplateResult => svg`<path d=${d} fill="currentColor"></path>`;

export const icons = {
  play: () => icon(fill("M4.5 2.5v11l9-5.5z")),
  pause: () => icon(fill("M4 2.5h3v11H4zM9 2.5h3v11H9z")),
  back: () => icon(svg`${fill("M12 3v10L5.5 8z")}${stroke("M4 3.5v9")}`),
  on: () => icon(svg`${fill("M4 3v10l6.5-5z")}${stroke("M12 3.5v9")}`),
  previous: () => icon(svg`${fill("M14 3.5v9L8.5 8zM8.5 3.5v9L3 8z")}${stroke("M2 3.5v9")}`),
  next: () => icon(svg`${fill("M2 3.5v9L7.5 8zM7.5 3.5v9L13 8z")}${stroke("M14 3.5v9")}`),
  theme: () =>
    icon(svg`${stroke("M8 2.5a5.5 5.5 0 010 11a5.5 5.5 0 010-11")}${fill("M8 2.5a5.5 5.5 0 010 11z")}`),
};
