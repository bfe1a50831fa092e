// For its PDF, Reveal.js puts each slide on a page and centres the slide once. A figure is taller than the code
// block that it replaces, so its slide would then run over the end of the page.

/** True if Reveal.js lays out its slides for printing. */
export const slidesForPrint = /[?&](print-pdf|view=print)\b/.test(location.search);

/** Keeps the slide of a figure centred on its page, whenever the figure's size changes. */
export function keepSlideCentred(figure: HTMLElement): void {
  if (!slidesForPrint) return;
  new ResizeObserver(() => {
    const slide = figure.closest<HTMLElement>(".pdf-page > section");
    if (!slide?.closest(".center")) return;
    slide.style.top = `${Math.max(0, (slide.parentElement!.clientHeight - slide.scrollHeight) / 2)}px`;
  }).observe(figure);
}
