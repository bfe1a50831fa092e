// A printed page shows all stills of a figure with steps, because paper cannot play them.

/** The picture of a step as an SVG file, and its caption. */
export interface Still {
  caption: string;
  svg: string;
}

/** Returns an element with a style. A page's policy can forbid style attributes, but not this way. */
function styled(name: string, style: string, ...content: (Node | string)[]): HTMLElement {
  const element = document.createElement(name);
  element.style.cssText = style;
  element.append(...content);
  return element;
}

/** Returns the numbered stills in two columns. A page can end between two rows. */
export function sheetOf(title: string, stills: Still[]): HTMLElement {
  const cards = stills.map(({ caption, svg }, i) => {
    const image = styled("img", "width:100%;margin-top:auto") as HTMLImageElement;
    image.alt = ""; // the caption describes it
    image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
    const style =
      "display:flex;flex-direction:column;gap:4px;padding:6px 8px;border:1px solid #c9c0ae;border-radius:6px;break-inside:avoid";
    return styled("span", style, `${i + 1}. ${caption}`, image);
  });
  const heading = styled("span", "display:block;margin-bottom:6px;font-size:12pt;break-after:avoid", title);
  const grid = styled("span", "display:grid;grid-template-columns:1fr 1fr;gap:8px", ...cards);
  const sheet = styled(
    "section",
    "padding:1px;color:#1d1b17;font-size:10pt;font-weight:650;line-height:1.25",
    heading,
    grid,
  );
  sheet.className = "sheet";
  return sheet;
}
