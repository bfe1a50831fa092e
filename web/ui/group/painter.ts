// Paints a list of shapes that Go has laid out (engine/explain/stage) as SVG. It decides no position. It keeps each
// element by its shape's id, so that CSS can glide a layer from one list to the next.

import { Form, Look, type Shape } from "../source/frame.ts";

const svgSpace = "http://www.w3.org/2000/svg";

/** The CSS class of each look; see shapes.lazy.css. */
const lookNames = new Map<number, string>(Object.entries(Look).map(([name, look]) => [look, name]));

/** The size of a text without a height, in px. */
const textSize = 15;

/** A list with more shapes does not glide, because a slow processor cannot keep up. */
const maxGliding = 400;

interface Painted {
  shape: Shape;
  node: SVGElement;
}

function element(name: string, attributes: Record<string, string | number>): SVGElement {
  const node = document.createElementNS(svgSpace, name);
  for (const [key, value] of Object.entries(attributes)) node.setAttribute(key, String(value));
  return node;
}

function label(text: string, x: number, y: number, anchor: string, size: number): SVGElement {
  const node = element("text", { x, y, "text-anchor": anchor, "font-size": size });
  node.textContent = text;
  return node;
}

/** Returns the parts of a box: its rectangle, the corner of a record's first reader, and its text. */
function box({ look, x, y, w, h, text }: Shape): SVGElement[] {
  const parts = [element("rect", { x, y, width: w, height: h })];
  if (look === Look.twice)
    parts.push(
      element("path", { class: "under", d: `M${x + 1} ${y + h - 3}V${y + 6}q0 -5 5 -5H${x + w - 3}z` }),
    );
  if (look === Look.titleBar) parts.push(element("path", { d: `M${x} ${y + h / 2}h${w}v${h / 2}h${-w}z` }));
  if (look === Look.missed)
    parts.push(element("path", { d: `M${x + 3} ${y + h - 3}L${x + w - 3} ${y + 3}` }));
  if (text) parts.push(label(text, x + w / 2, y + h / 2, "middle", look >= Look.window ? textSize : 13));
  return parts;
}

function arrow({ x, y, w, h }: Shape): SVGElement[] {
  const back = -Math.sign(h) * 8;
  return [
    element("path", { d: `M${x} ${y}l${w} ${h + back / 2}` }),
    element("path", { class: "head", d: `M${x + w} ${y + h}l-4 ${back}h7z` }),
  ];
}

/** Returns the SVG elements of a shape that is not a layer. */
export function partsOf(shape: Shape): SVGElement[] {
  const { x, y, w, h, text } = shape;
  switch (shape.form) {
    case Form.box:
      return box(shape);
    case Form.line:
      return [element("path", { d: `M${x} ${y}l${w} ${h}` })];
    case Form.curve:
      return [
        element("path", { d: `M${x} ${y}c${w / 2} 0 ${w / 2} ${h} ${w} ${h}` }),
        element("circle", { cx: x, cy: y, r: 3.5 }),
      ];
    case Form.arrow:
      return arrow(shape);
    case Form.pointer:
      return [element("path", { d: `M${x} ${y}l${h - 1} ${h}h${2 - 2 * h}z` })];
  }
  const anchor = shape.form === Form.centered ? "middle" : shape.form === Form.right ? "end" : "start";
  return [label(text, x, y, anchor, h || textSize)];
}

/** Returns the CSS classes of a shape: its look and its colours. */
export const classOf = ({ look, color, under }: Shape): string =>
  `is-${lookNames.get(look)} c${color}${under ? ` u${under}` : ""}`;

/** The smallest part of its size to which a text shrinks, before it is shortened. */
const minShrink = 0.84;

/** Shrinks and shortens a text until it fits its shape. */
function fit({ shape, node }: Painted): void {
  const text = node.querySelector("text");
  const width = shape.form === Form.box ? shape.w - 4 : shape.w;
  if (!text || shape.layer) return; // Go knows the width of digits
  const shrink = width / text.getComputedTextLength();
  if (shrink >= 1) return;
  text.setAttribute(
    "font-size",
    String(Number(text.getAttribute("font-size")) * Math.max(shrink, minShrink)),
  );
  const letters = [...shape.text];
  for (let n = letters.length, is = text.getComputedTextLength(); n > 1 && is > width + 1; ) {
    n = Math.min(n - 1, Math.floor((n * width) / is));
    text.textContent = `${letters.slice(0, n).join("").trimEnd()}…`;
    is = text.getComputedTextLength();
  }
}

const isSame = (a: Shape, b: Shape): boolean =>
  a.x === b.x &&
  a.y === b.y &&
  a.w === b.w &&
  a.h === b.h &&
  a.text === b.text &&
  a.form === b.form &&
  a.look === b.look &&
  a.color === b.color &&
  a.under === b.under;

/** Reports whether a shape stands for the consumer or the partition of that name. */
const isAbout = ({ id, text, layer }: Shape, name: string): boolean =>
  !layer &&
  (text === name
    ? id.startsWith("owner ") || id.startsWith("chip ")
    : /^(window|label|cell) (.*)/.exec(id)?.[2] === name);

/** Keeps an <svg> element equal to the newest list of shapes. */
export class Painter {
  private pointed = "";
  private painted = new Map<string, Painted>();

  constructor(private svg: SVGSVGElement) {}

  /** Paints a list. `pointed` names the consumer or the partition that a presenter points at, or is empty. */
  paint(shapes: Shape[], pointed = ""): void {
    const was = this.painted;
    const last = new Map<Element, Element>(); // the newest child of each parent
    const changed: Painted[] = [];
    this.painted = new Map();
    this.svg.classList.toggle("glides", shapes.length <= maxGliding);
    for (const shape of shapes) {
      if (!shape.id) shape.id = shape.text = String(shape.offset);
      const key = `${shape.layer}\n${shape.id}`;
      const old = was.get(key);
      const one = { shape, node: old?.node ?? this.create(shape) };
      was.delete(key);
      this.painted.set(key, one);
      if (shape.form === Form.layer) this.moveLayer(one, old?.shape);
      else if (!old || !isSame(old.shape, shape)) {
        one.node.setAttribute("class", classOf(shape));
        one.node.replaceChildren(...partsOf(shape));
        changed.push(one);
      }
      if (pointed || this.pointed)
        one.node.classList.toggle("pointed", pointed !== "" && isAbout(shape, pointed));
      const parent = this.painted.get(`\n${shape.layer}`)?.node.firstElementChild ?? this.svg;
      const before = last.get(parent);
      if (!old && before) before.after(one.node);
      else if (!old) parent.prepend(one.node);
      last.set(parent, one.node);
    }
    this.pointed = pointed;
    for (const { node } of was.values()) node.remove();
    for (const one of changed) fit(one); // after all changes, so that the browser lays out once
  }

  private create({ form, id }: Shape): SVGElement {
    const node = element(form === Form.layer ? "svg" : "g", { "data-id": id });
    if (form === Form.layer) node.append(element("g", { class: "layer" }));
    return node;
  }

  private moveLayer({ shape, node }: Painted, old: Shape | undefined): void {
    if (old && isSame(old, shape) && old.shift === shape.shift) return;
    for (const [name, value] of Object.entries({ x: shape.x, y: shape.y, width: shape.w, height: shape.h }))
      node.setAttribute(name, String(value));
    const layer = node.firstElementChild as SVGElement;
    // Glide only by a few records, and only while the layer itself stays.
    layer.classList.toggle(
      "jumps",
      !old || !isSame(old, shape) || Math.abs(shape.shift - old.shift) > shape.w / 3,
    );
    layer.style.transform = `translateX(${shape.shift}px)`;
  }
}
