// The SVG elements of one shape. engine/explain/svg/shapes.go writes the same elements as text.

import { Form, Look, type Shape } from "../source/frame.ts";

const svgSpace = "http://www.w3.org/2000/svg";

/** The CSS class of each look; see style/shapes.css. */
const lookNames = new Map<number, string>(Object.entries(Look).map(([name, look]) => [look, name]));

/** The size of a text without a size, and the least size of any text, in px. */
export const [usualFont, smallFont] = [15, 13];

export function element(name: string, attributes: Record<string, string | number>): SVGElement {
  const node = document.createElementNS(svgSpace, name);
  for (const key in attributes) node.setAttribute(key, String(attributes[key]));
  return node;
}

function label(text: string, x: number, y: number, anchor: string, size: number): SVGElement {
  const node = element("text", { x, y, "text-anchor": anchor, "font-size": size });
  node.textContent = text;
  return node;
}

const path = (d: string, name = ""): SVGElement => element("path", name ? { d, class: name } : { d });

/** Returns what a look adds to a rectangle, or null. */
function decoration({ look, x, y, w, h, under }: Shape): SVGElement | null {
  if (under) return path(`M${x + 1} ${y + h - 3}V${y + 6}q0 -5 5 -5H${x + w - 3}z`, "under");
  switch (look) {
    case Look.working:
      return path(`M${x + w / 2} ${y + 1}H${x + 6}q-5 0 -5 5V${y + h - 6}q0 5 5 5H${x + w / 2}z`, "under");
    case Look.missed:
      return path(`M${x + 2} ${y + 2}h${w - 4}v${h - 4}H${x + 2}z`, "under");
    case Look.titleBar:
      return path(`M${x} ${y + h / 2}h${w}v${h / 2}h${-w}z`);
    case Look.lost:
      return path(`M${x + 3} ${y + h - 3}L${x + w - 3} ${y + 3}M${x + 3} ${y + 3}L${x + w - 3} ${y + h - 3}`);
  }
  return null;
}

/** Returns the parts of a box: its rectangle, the decoration of its look, and its texts. */
function box(shape: Shape): SVGElement[] {
  const { x, y, w, h, text, key, size } = shape;
  const parts = [element("rect", { x, y, width: w, height: h }), decoration(shape)];
  const isLarge = shape.form === Form.record && shape.look !== Look.removed;
  if (isLarge && key) {
    const above = label(
      key,
      x + w / 2,
      y + h * 0.28,
      "middle",
      Math.max(smallFont, Math.floor((size * 7) / 10)),
    );
    above.classList.add("key");
    parts.push(above);
  }
  if (text.trim())
    parts.push(label(text, x + w / 2, y + h * (isLarge ? 0.68 : 0.5), "middle", size || smallFont));
  return parts.filter((part) => part !== null);
}

/** Returns a record on its way: a large box if it has a size, and otherwise a dot. */
function flight(shape: Shape): SVGElement[] {
  const { x, y, size, text } = shape;
  const [w, h] = [56, 40];
  if (size) return box({ ...shape, form: Form.record, x: x - w / 2, y: y - h / 2, w, h });
  return [
    element("circle", { cx: x, cy: y, r: 7 }),
    ...(text ? [label(text, x, y, "middle", smallFont)] : []),
  ];
}

function arrow({ x, y, w, h }: Shape): SVGElement[] {
  const back = -Math.sign(h) * 8;
  if (back)
    return [path(`M${x} ${y}l${w} ${h + back / 2}`), path(`M${x + w} ${y + h}l-4 ${back}h7z`, "head")];
  return [path(`M${x} ${y}h${w / 2}`), path(`M${x + w} ${y}l${-Math.sign(w) * 8} -5v10z`, "head")];
}

function hook({ x, y, w, h }: Shape): SVGElement[] {
  const bend = Math.min(10, Math.max(0, h - 7));
  return [
    path(`M${x} ${y}h${w - bend}q${bend} 0 ${bend} ${bend}V${y + h - 6}`),
    path(`M${x + w} ${y + h}l-5 -7h10z`, "head"),
  ];
}

/** Returns the SVG elements of a shape that is not a layer. */
export function partsOf(shape: Shape): SVGElement[] {
  const { x, y, w, h, text } = shape;
  switch (shape.form) {
    case Form.box:
    case Form.record:
      return box(shape);
    case Form.line:
      return [path(`M${x} ${y}l${w} ${h}`)];
    case Form.curve:
      return [path(`M${x} ${y}c${w / 2} 0 ${w / 2} ${h} ${w} ${h}`)];
    case Form.arrow:
      return arrow(shape);
    case Form.hook:
      return hook(shape);
    case Form.bracket:
      return [path(`M${x} ${y - h}v${h}h${w}v${-h}`)];
    case Form.pointer:
      return [path(`M${x} ${y}l${(h * 2) / 3} ${h}h${(-h * 4) / 3}z`)];
    case Form.diamond:
      return [path(`M${x - h / 2} ${y}l${h / 2} ${-h / 2} ${h / 2} ${h / 2} ${-h / 2} ${h / 2}z`)];
    case Form.flight:
      return flight(shape);
  }
  const anchor = shape.form === Form.centered ? "middle" : shape.form === Form.right ? "end" : "start";
  return [label(text, x, y, anchor, shape.size || usualFont)];
}

export const isText = ({ form }: Shape): boolean =>
  form === Form.text || form === Form.centered || form === Form.right;

/** Reports whether a shape is a record in a row. */
export const isRecord = (shape: Shape): boolean => !shape.id && !isText(shape);

/** Returns the CSS classes of a shape: its look, its colours, and whether it is a record. */
export function classOf(shape: Shape): string {
  const { look, color, under, form, size } = shape;
  const isLarge = form === Form.record || (form === Form.flight && size > 0);
  const record = isLarge ? " record large" : isRecord(shape) ? " record" : "";
  return `is-${lookNames.get(look)} c${color}${under ? ` u${under}` : ""}${record}`;
}
