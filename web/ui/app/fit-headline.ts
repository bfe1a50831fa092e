// The page reserves a height for the headline, so that the stage below it does not move. A text that needs more gets
// a tighter look; see headline.css. If the tightest look is not enough, the headline grows: no sentence is cut.

/** The looks, as words of the attribute data-look. Each one is added to the ones before it. */
const looks = ["tight", "brief", "tightest"];

let fitted = ""; // the text and the width for which the look was chosen
let watched: Element | null = null;
let width = 0;

// A change of the layout inside the observer's callback would be reported as an error.
const resizes = new ResizeObserver(([entry]) => {
  width = (entry!.target as HTMLElement).offsetWidth;
  requestAnimationFrame(() => fitHeadline(watched));
});

/** Gives the headline the loosest look in which it has its reserved height. It measures only after a change. */
export function fitHeadline(headline: Element | null): void {
  if (!headline) return;
  if (headline !== watched) {
    resizes.disconnect();
    resizes.observe((watched = headline));
    fitted = "";
  }
  const wanted = `${width} ${headline.parentElement?.className} ${headline.textContent}`;
  if (wanted === fitted) return;
  fitted = wanted;
  const reserved = Number.parseFloat(getComputedStyle(headline).minHeight);
  const fits = (): boolean => headline.clientHeight <= reserved + 1;
  const spare = [...headline.querySelectorAll(".sentence + .sentence")];
  for (const sentence of spare) sentence.classList.remove("spare");
  for (let count = 0; count <= looks.length; count++) {
    headline.setAttribute("data-look", looks.slice(0, count).join(" "));
    if (fits()) return;
  }
  while (spare.length > 0 && !fits()) spare.pop()!.classList.add("spare"); // only a projector hides these
}
