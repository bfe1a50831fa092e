import { Form } from "../source/frame.ts";
import { describe, forMore, nextCell, walk } from "./describe-item.ts";
import { logOf, type Thing, thingOf } from "./item.ts";
import { MarkDrag } from "./mark-drag.ts";
import type { StageState, TipLine } from "./stage-state.ts";

// Lets the pointer and the keyboard explore the picture. This module is loaded at the first such event.

/** The distance within which the pointer meets a small thing, in px. */
const near = { mouse: 9, touch: 16 };

const steps: Record<string, [number, number]> = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

export class Explorer {
  readonly drag: MarkDrag;
  private cursor: Thing | null = null;

  constructor(private stage: StageState) {
    this.drag = new MarkDrag(stage, this);
  }

  /** Follows a new picture. */
  follow(): void {
    this.drag.place();
  }

  handle(event: Event): void {
    const { stage, drag } = this;
    const pointer = event as PointerEvent;
    if (!stage.frame) return;
    if (event.type === "keydown") this.key(event as KeyboardEvent);
    else if (event.type === "pointerdown") drag.press(pointer);
    else if (drag.isActive) return;
    else if (event.type === "click") {
      const thing = drag.dragged ? null : this.thingAt(pointer);
      if (thing) stage.pick(thing);
    } else if (event.type !== "pointermove") this.showTip([], 0, 0);
    else if (pointer.pointerType !== "touch") {
      stage.classList.toggle("grasp", drag.handleAt(pointer) !== undefined);
      this.describeAt(this.thingAt(pointer), ...this.pointOf(pointer));
    }
  }

  /** Returns the place of an event in the picture's own pixels. */
  pointOf({ clientX, clientY }: Pick<MouseEvent, "clientX" | "clientY">): [number, number] {
    const { x, y } = this.stage.picture.getBoundingClientRect();
    return [(clientX - x) / this.stage.scale, (clientY - y) / this.stage.scale];
  }

  /** Returns the thing at a point of the window. A small thing, such as a record on its way, has priority. */
  thingAt(event: Pick<PointerEvent, "clientX" | "clientY" | "pointerType">): Thing | null {
    const { clientX: x, clientY: y } = event;
    let [best, nearest] = ["", event.pointerType === "touch" ? near.touch : near.mouse];
    const under = document.elementFromPoint(x, y)?.closest("g");
    let direct = "";
    for (const { shape, node, layer } of this.stage.painter.painted.values()) {
      if (node === under)
        direct = shape.id
          ? shape.about
          : (layer?.about.replace("log", "cell").concat(`\t${shape.offset}`) ?? "");
      if (!shape.about || shape.form === Form.layer || shape.form === Form.box) continue;
      const box = node.getBoundingClientRect();
      const distance = Math.hypot(
        Math.max(box.x - x, x - box.right, 0),
        Math.max(box.y - y, y - box.bottom, 0),
      );
      const isSmall = shape.form === Form.flight || shape.about.startsWith("edge");
      if (distance + (isSmall ? 4 : 5) < nearest)
        [best, nearest] = [shape.about, distance + (isSmall ? 4 : 5)];
    }
    if (best && !(direct && best.startsWith("mark") && nearest > 8)) return thingOf(best);
    if (direct) return thingOf(direct);
    const [left, top] = this.pointOf(event);
    const { frame, layout } = this.stage;
    const strip = layout!.strips.find(
      (s) => left >= s.x && left < s.x + s.w && top >= s.top && top < s.bottom,
    );
    const log = strip && frame!.logs[strip.log]!;
    return log ? { kind: "log", topic: frame!.topics[log.topic]!.name, partition: log.partition } : null;
  }

  private describeAt(thing: Thing | null, x: number, y: number): void {
    const lines = thing && thing.kind !== "log" ? describe(this.stage.frame!, thing) : [];
    const more = thing?.kind === "cell" && !this.stage.selected ? [{ text: forMore, look: "more" }] : [];
    this.showTip([...lines.map((text) => ({ text })), ...more], x, y);
  }

  /** Shows a tooltip at a point of the picture, or hides it if it has no lines. */
  showTip(lines: TipLine[], x: number, y: number): void {
    const { scale } = this.stage;
    const tip = this.stage.querySelector<HTMLElement>(".tip")!;
    tip.hidden = lines.length === 0;
    if (tip.hidden) return;
    tip.replaceChildren(
      ...lines.map(({ text, look = "" }) =>
        Object.assign(document.createElement(look.startsWith("code") ? "code" : "span"), {
          textContent: text,
          className: look,
        }),
      ),
    );
    const { clientWidth, clientHeight } = tip.parentElement!;
    const left = Math.max(4, Math.min(x * scale + 14, clientWidth - tip.offsetWidth - 8));
    const [below, above] = [y * scale + 18, Math.max(0, y * scale - tip.offsetHeight - 12)];
    tip.style.transform = `translate(${left}px, ${below + tip.offsetHeight > clientHeight ? above : below}px)`;
  }

  /** Arrow keys move between records, and W between a partition's other items. */
  private key({ key, shiftKey }: KeyboardEvent): void {
    const { stage } = this;
    const frame = stage.frame!;
    const letter = key.toLowerCase();
    if (key === "Enter" && this.cursor) stage.pick(this.cursor);
    if (key === "Escape") this.showTip([], 0, 0);
    if (letter === "m") this.drag.enter(logOf(frame, this.cursor));
    if (frame.logs.length === 0 || (!steps[key] && letter !== "w")) return;
    const cursor = steps[key]
      ? nextCell(frame, this.cursor, steps[key])
      : walk(frame, this.cursor, shiftKey ? -1 : 1);
    this.cursor = cursor;
    if (!cursor) return;
    const index = logOf(frame, cursor);
    const strip = stage.layout!.strips.filter((s) => s.log === index).at(-1);
    const offset = cursor.kind === "cell" ? cursor.offset : frame.logs[index]!.leo;
    if (stage.selected?.kind === "cell" && cursor.kind === "cell")
      stage.pick(cursor); // the open details follow
    else if (strip)
      this.describeAt(
        cursor,
        strip.x + Math.max(0, offset - strip.first) * strip.pitch,
        strip.y + strip.h - 10,
      );
    if (!strip && stage.layout!.view === "topic") stage.show(`topic:${index + 1}`);
    stage.send("say", describe(frame, cursor).join(", "));
  }
}
