// Paints a list of shapes that Go has laid out (engine/explain/stage) as SVG. It decides no position. It keeps each
// element by its shape's id, so that CSS can glide a layer from one list to the next. engine/explain/svg writes
// the same elements as text.

import { flightMs } from "../shared/constants.ts";
import { Form, type Shape } from "../source/frame.ts";
import { maxGliding } from "../source/session.ts";
import { classOf, element, isText, partsOf, smallFont } from "./shape-parts.ts";

/** A narrower layer shows one record, which could not be read while it glides. In px. */
const minGlidingWidth = 56;

export interface Painted {
  shape: Shape;
  node: SVGElement;
  layer?: Shape | undefined;
  motion?: Animation | undefined;
}

/** Shortens a text to some characters. */
export type Shorten = (text: string, letters: number) => string;

/** Breaks a text into lines that fit its shape, around the same middle. */
function wrap({ shape, node }: Painted, first: SVGTextElement, size: number): void {
  const lines = [first];
  first.textContent = "";
  for (const word of shape.text.split(" ")) {
    const line = lines.at(-1)!;
    const before = line.textContent;
    line.textContent = before ? `${before} ${word}` : word;
    if (!before || line.getComputedTextLength() <= shape.w) continue;
    line.textContent = `${before} `;
    const next = node.appendChild(line.cloneNode() as SVGTextElement);
    next.textContent = word;
    lines.push(next);
  }
  for (const [i, line] of lines.entries())
    line.setAttribute("y", String(shape.y + (i - (lines.length - 1) / 2) * (size + 3)));
}

/** Wraps a text if its shape has a height. Otherwise it shrinks and shortens the text until it fits. */
function fit({ shape, node }: Painted, shorten: Shorten): void {
  const text = node.lastElementChild as SVGTextElement;
  const width = shape.w;
  const size = Number(text.getAttribute("font-size"));
  // Measuring makes the browser lay out the page, so a text that surely fits is not measured.
  if (shape.text.length * size * (/[^ -~]/.test(shape.text) ? 1 : 0.7) <= width) return;
  const shrink = width / text.getComputedTextLength();
  if (shrink >= 1) return;
  if (shape.h) {
    wrap({ shape, node }, text, size);
    return;
  }
  text.setAttribute("font-size", String(Math.max(size * Math.max(shrink, 0.8), smallFont)));
  for (let n = shape.text.length, is = text.getComputedTextLength(); n > 2 && is > width + 1; ) {
    n = Math.max(2, Math.min(n - 1, Math.ceil((n * width) / is)));
    text.textContent = shorten(shape.text, n);
    is = text.getComputedTextLength();
  }
}

const compared = ["x", "y", "w", "h", "text", "key", "size", "form", "look", "color", "under"] as const;
const isSame = (a: Shape, b: Shape): boolean => compared.every((key) => a[key] === b[key]);

/** Keeps an <svg> element equal to the newest list of shapes. */
export class Painter {
  /** The shapes on the screen, by layer and id. */
  painted = new Map<string, Painted>();
  private marked = { pointed: [] as Painted[], "same-key": [] as Painted[] };
  private calm = matchMedia("(prefers-reduced-motion: reduce)");

  constructor(
    private svg: SVGSVGElement,
    private shorten: Shorten,
  ) {}

  paint(shapes: Shape[]): void {
    const was = this.painted;
    const last = new Map<Element, Element>(); // the newest child of each parent
    const texts: Painted[] = [];
    const glides = shapes.length <= maxGliding && !this.calm.matches;
    const keys = shapes.map(({ layer, id, form, offset }) => `${layer}\n${id || `${form} ${offset}`}`);
    const kept = new Set(keys);
    for (const [key, { node, motion }] of was) {
      if (kept.has(key)) continue;
      motion?.cancel(); // it would go on without its node
      node.remove();
    }
    this.painted = new Map();
    this.svg.classList.toggle("glides", glides);
    for (const [i, shape] of shapes.entries()) {
      if (!shape.id) shape.text ||= String(shape.offset);
      const key = keys[i]!;
      const old = was.get(key);
      const layer = shape.layer ? this.painted.get(`\n${shape.layer}`) : undefined;
      const one: Painted = {
        shape,
        node: old?.node ?? this.create(shape),
        layer: layer?.shape,
        motion: old?.motion,
      };
      this.painted.set(key, one);
      if (shape.form === Form.layer) this.moveLayer(one, old?.shape);
      else if (!old || !isSame(old.shape, shape)) {
        one.node.setAttribute("class", classOf(shape));
        one.node.replaceChildren(...partsOf(shape));
        if (shape.form === Form.flight) this.moveFlight(one, glides);
        else if (shape.text.trim() && shape.w && isText(shape)) texts.push(one);
      }
      const parent = layer?.node.firstElementChild ?? this.svg;
      const before = last.get(parent);
      if (!before && parent.firstChild !== one.node) parent.prepend(one.node);
      else if (before && before.nextSibling !== one.node) before.after(one.node);
      last.set(parent, one.node);
    }
    for (const one of texts) fit(one, this.shorten); // after all changes, so that the browser lays out once
  }

  /** Gives one kind of outline to the shapes that pass a test, or to none. */
  mark(name: "pointed" | "same-key", test: ((one: Painted) => boolean) | null): void {
    for (const { node } of this.marked[name]) node.classList.remove(name);
    this.marked[name] = test ? [...this.painted.values()].filter(test) : [];
    for (const { node } of this.marked[name]) node.classList.add(name);
  }

  private create({ form, id, offset }: Shape): SVGElement {
    const node = element(form === Form.layer ? "svg" : "g", { "data-id": id || offset });
    if (form === Form.layer) node.append(element("g", { class: "layer" }));
    return node;
  }

  private moveFlight(one: Painted, glides: boolean): void {
    const { w, h } = one.shape;
    one.motion?.cancel();
    one.node.style.visibility = this.calm.matches && (w || h) ? "hidden" : "";
    if (!glides || !(w || h)) return;
    // The dot rests at its end until the next list replaces the animation; see .layer in style/shapes.css.
    const end = `translate(${w}px,${h}px)`;
    const keyframes = { transform: ["none", end, end], offset: [0, 0.2] };
    one.motion = one.node.animate(keyframes, { duration: 5 * flightMs, fill: "forwards" });
  }

  private moveLayer({ shape, node }: Painted, old: Shape | undefined): void {
    const stays = old && isSame(old, shape);
    if (stays && old.shift === shape.shift) return;
    if (!stays)
      for (const [name, value] of Object.entries({ x: shape.x, y: shape.y, width: shape.w, height: shape.h }))
        node.setAttribute(name, String(value));
    const layer = node.firstElementChild as SVGElement;
    // Glide only by a few records, and only while the layer itself stays and has room for two records.
    const isNear = stays && Math.abs(shape.shift - old.shift) <= Math.max(shape.w / 3, 90);
    layer.classList.toggle("jumps", !isNear || shape.w < minGlidingWidth);
    layer.style.transform = `translateX(${shape.shift}px)`;
  }
}
