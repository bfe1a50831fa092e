import { addStyles } from "../common/add-styles.ts";
import { lineOf } from "../common/script-lines.ts";
import { words } from "../lang/mark-drag.ts";
import { type Frame, MemberKind, MemberState } from "../source/frame.ts";
import { clampedX } from "./draw-context.ts";
import { lineY } from "./group-lines.ts";
import type { Thing } from "./item.ts";
import { clamp } from "./layout.ts";
import css from "./mark-drag.lazy.css";
import type { NamedMark } from "./partition-row.ts";
import type { Renderer } from "./renderer.ts";

addStyles(css);

/** A marker that the user can drag: a group's committed offset or a consumer's position. */
export interface Handle {
  what: "committed" | "position";
  row: number; // the index of the row on the stage
  mark: NamedMark;
  offset: number;
  x: number; // canvas coordinate
  y: number;
}

/** The services of the stage that MarkDrag needs. */
export interface Holder {
  stage: HTMLElement;
  renderer: Renderer;
  frame(): Frame;
  /** Runs a script line. Returns the error message, or "" on success. */
  act(line: string): Promise<string>;
  /** The prefix of each script line. It selects the run when two runs are compared. */
  readonly whose: string;
  /** Selects an item, which opens its explanation. */
  pick(thing: Thing): void;
  /** Returns the Kafka command that is equivalent to a script line. */
  same(line: string): Promise<string>;
  describe(lines: { text: string; look?: string }[], x: number, y: number): void;
}

/** The maximum distance at which the pointer grabs a marker, in px. Touch gets more tolerance. */
const reach = { mouse: 13, touch: 24 };
/**
 * The grab distance when the committed offset is shown only as the border between pale and bright cells. It is
 * small so that the cells stay clickable.
 */
const reachBetween = { mouse: 5, touch: 11 };

/** Returns the draggable offset markers (handles) of one row, in keyboard order. */
export function handlesOf(frame: Frame, renderer: Renderer, row: number): Handle[] {
  const b = renderer.brush(frame, row);
  if (!b) return [];
  return b.marks.slice(0, b.layout.lines || 1).flatMap((mark, i) => {
    const y = b.layout.lineH > 0 ? lineY(b, i) : b.row.cells + b.layout.cellH / 2;
    const handle = (what: Handle["what"], offset: number): Handle => ({
      what,
      row,
      mark,
      offset,
      y,
      x: clampedX(b, offset),
    });
    const committed = handle("committed", Math.max(0, mark.committed < 0 ? b.log.logStart : mark.committed));
    return mark.position >= 0 ? [committed, handle("position", mark.position)] : [committed];
  });
}

/**
 * Returns the draggable offset marker under the pointer. Markers are on each group's line. If groups have no
 * lines, markers are between the record cells.
 */
export function handleAt(
  frame: Frame,
  renderer: Renderer,
  x: number,
  y: number,
  touch: boolean,
): Handle | null {
  const l = renderer.layout;
  if (!l) return null;
  const lines = l.lineH > 0;
  const far = lines ? reach : reachBetween;
  // If both markers are at the same point, choose the consumer's position, not the committed offset.
  let best: Handle | null = null;
  let minDistance = touch ? far.touch : far.mouse;
  const row = l.rows.findIndex((box) =>
    lines ? y >= box.top && y < box.bottom : y >= box.cells && y < box.lines,
  );
  for (const h of handlesOf(frame, renderer, row)) {
    // If groups have no lines below the cells, the consumer's position is not drawn.
    if (!lines && h.what === "position") continue;
    const d = lines ? Math.hypot(x - h.x, y - h.y) : Math.abs(x - h.x);
    if (d <= minDistance) {
      best = h;
      minDistance = d;
    }
  }
  return best;
}

/**
 * Returns the script line that moves an offset marker to the given offset, or "" if no command can move that
 * marker.
 */
export function lineFor(frame: Frame, h: Handle, offset: number): string {
  const partition = partitionOf(frame, h);
  const group = frame.groups[h.mark.group];
  const owner = group?.members[h.mark.member];
  const ours = owner && owner.kind === MemberKind.sim && owner.state <= MemberState.idle;
  if (h.what === "position")
    return ours ? lineOf(["consumer", "seek", owner.name, partition, String(offset)]) : "";
  if (ours && offset === (h.mark.processed >= 0 ? h.mark.processed : h.mark.position))
    return lineOf(["consumer", "commit", owner.name]);
  return lineOf(["group", "reset", h.mark.groupName, partition, String(offset)]);
}

/** Returns the partition of an offset marker in script notation, such as orders-0. */
function partitionOf(frame: Frame, h: Handle): string {
  const log = frame.logs[h.mark.log];
  return log ? `${frame.topics[log.topic]?.name ?? ""}-${log.partition}` : "";
}

/** Lets the user move an offset marker (a handle) with the pointer or the keyboard. */
export class MarkDrag {
  private node = document.createElement("div");
  private held: Handle | null = null;
  private offset = 0;
  // Whether the pointer has moved an offset marker since the last press.
  dragged = false;
  private asked = "";
  private same = "";
  // The offset marker's x on the stage when its tooltip was last placed.
  private toldAt = -1;

  private readonly room: HTMLElement;

  constructor(private holder: Holder) {
    this.room = holder.stage;
    this.node.className = "grip";
    this.node.tabIndex = -1;
    this.node.setAttribute("role", "slider");
    this.node.append(document.createElement("span"), document.createElement("i"));
    this.node.addEventListener("keydown", this.keys);
    this.node.addEventListener("blur", () => this.release());
  }

  get isActive(): boolean {
    return this.held !== null;
  }

  grabHandle(h: Handle, focus: boolean): void {
    const partition = partitionOf(this.holder.frame(), h);
    this.held = h;
    this.node.className = `grip g${h.mark.hue}`;
    this.node.setAttribute(
      "aria-label",
      h.what === "committed"
        ? words.committed(h.mark.groupName, partition)
        : words.position(h.mark.owner || h.mark.groupName, partition),
    );
    if (!this.node.isConnected) this.room.append(this.node);
    this.move(h.offset);
    if (focus) {
      this.node.tabIndex = 0;
      this.node.focus();
    }
  }

  private handleUnderPointer(event: PointerEvent): Handle | null {
    const at = this.room.getBoundingClientRect();
    return handleAt(
      this.holder.frame(),
      this.holder.renderer,
      event.clientX - at.left,
      event.clientY - at.top,
      event.pointerType === "touch",
    );
  }

  hover(event: PointerEvent): void {
    this.room.classList.toggle("grasp", this.handleUnderPointer(event) !== null);
  }

  /** Handles pointerdown. If the pointer is on an offset marker, moving the pointer then drags that marker. */
  press(event: PointerEvent, room: HTMLElement): void {
    this.dragged = false;
    const handle = event.button === 0 ? this.handleUnderPointer(event) : null;
    if (!handle) return;
    try {
      // The browser captures touch pointers automatically.
      if (event.pointerType !== "touch") room.setPointerCapture(event.pointerId);
    } catch {
      return; // the pointer has already been released
    }
    const move = (e: PointerEvent): void => {
      if (!this.dragged && Math.abs(e.clientX - event.clientX) < 3) return;
      if (!this.dragged) this.grabHandle(handle, false);
      this.dragged = true;
      this.move(this.offsetAt(e.clientX - this.room.getBoundingClientRect().left));
    };
    const end = (e: PointerEvent): void => {
      room.removeEventListener("pointermove", move);
      room.removeEventListener("pointerup", end);
      room.removeEventListener("pointercancel", end);
      if (!this.dragged) return;
      if (e.type === "pointerup") void this.apply();
      else this.release();
    };
    room.addEventListener("pointermove", move);
    room.addEventListener("pointerup", end);
    room.addEventListener("pointercancel", end);
  }

  /** Moves the keyboard focus to the first offset marker of the partition under the keyboard cursor. */
  enter(at: Thing | null): void {
    const frame = this.holder.frame();
    const index = frame.logs.findIndex(
      (s) => at?.kind === "cell" && s.partition === at.partition && frame.topics[s.topic]?.name === at.topic,
    );
    const first = handlesOf(
      frame,
      this.holder.renderer,
      Math.max(0, this.holder.renderer.shown.indexOf(index)),
    )[0];
    if (first) this.grabHandle(first, true);
  }

  /** Returns the offset whose cell edge is nearest to x. The result is never left of the visible cells. */
  offsetAt(x: number): number {
    const b = this.holder.renderer.brush(this.holder.frame(), this.held!.row)!;
    const offset = (x: number): number => b.tape.end + 1 - (b.layout.right - x) / b.layout.cellW;
    return Math.max(Math.round(offset(x)), Math.ceil(offset(b.layout.left)));
  }

  move(offset: number): void {
    const h = this.held;
    const frame = this.holder.frame();
    const log = h && frame.logs[h.mark.log];
    if (!h || !log) return;
    this.offset = clamp(offset, log.logStart, log.leo);
    const line = this.lineNow(h);
    const moved = this.offset !== h.offset;
    this.node.firstElementChild!.textContent = String(this.offset);
    this.node.setAttribute("aria-valuemin", String(log.logStart));
    this.node.setAttribute("aria-valuemax", String(log.leo));
    this.node.setAttribute("aria-valuenow", String(this.offset));
    this.node.setAttribute(
      "aria-valuetext",
      !line ? words.fixed : moved ? words.to(this.offset, line) : words.now(this.offset),
    );
    this.place();
    if (moved && line) void this.showKafkaCommand(line);
    this.describeAim();
  }

  /** Repositions the dragged offset marker, because the record cells scroll while the user holds the marker. */
  place(): void {
    const h = this.held;
    const b = h && this.holder.renderer.brush(this.holder.frame(), h.row);
    if (!b) return;
    const x = clampedX(b, this.offset);
    const top = b.row.cells - 4;
    this.node.style.transform = `translate(${x}px, ${top}px)`;
    this.node.style.setProperty("--high", `${Math.max(8, h.y - top)}px`);
    if (Math.abs(x - this.toldAt) > 12 && this.toldAt >= 0) this.describeAim();
  }

  private describeAim(wrong = ""): void {
    const h = this.held;
    if (!h) return;
    const line = this.lineNow(h);
    const lines: { text: string; look?: string }[] = [{ text: this.node.getAttribute("aria-label")! }];
    if (!line) lines.push({ text: words.fixed, look: "wrong" });
    else if (this.offset === h.offset) lines.push({ text: words.how });
    else lines.push({ text: line, look: "code" });
    if (line && this.offset !== h.offset && this.asked === line && this.same)
      lines.push({ text: this.same, look: "code kafka" });
    if (wrong) lines.push({ text: wrong, look: "wrong" });
    const at = this.node.getBoundingClientRect();
    this.toldAt = at.x - this.room.getBoundingClientRect().x;
    this.holder.describe(
      lines,
      at.x,
      at.y + Math.max(40, h.y - (this.holder.renderer.layout!.rows[h.row]!.cells - 4)) + 6,
    );
  }

  /**
   * Returns the script line that moves a marker to the currently chosen offset, or "" if the marker cannot be
   * moved.
   */
  private lineNow(h: Handle): string {
    const line = lineFor(this.holder.frame(), h, this.offset);
    return line && this.holder.whose + line;
  }

  /** Requests the Kafka equivalent of a script line and shows it. Does nothing if the line has not changed. */
  private async showKafkaCommand(line: string): Promise<void> {
    if (this.asked === line) return;
    this.asked = line;
    this.same = "";
    const same = await this.holder.same(line);
    if (this.asked !== line) return;
    this.same = same;
    this.describeAim();
  }

  /**
   * Runs the script line that moves the offset marker. An error appears at the marker if the marker has the focus,
   * and otherwise over the headline.
   */
  async apply(): Promise<void> {
    const h = this.held;
    if (!h) return;
    const line = this.lineNow(h);
    if (!line || this.offset === h.offset) {
      if (!this.node.matches(":focus")) this.release();
      return;
    }
    const wrong = await this.holder.act(line);
    if (wrong) {
      const focused = this.node.matches(":focus");
      const detail = wrong;
      this.holder.stage.dispatchEvent(
        new CustomEvent<string>(focused ? "say" : "refused", { detail, bubbles: true }),
      );
      if (focused) this.describeAim(wrong);
      else this.release();
      return;
    }
    h.offset = this.offset;
    this.describeAim();
    if (!this.node.matches(":focus")) this.release();
  }

  release(): void {
    if (!this.held) return;
    this.held = null;
    this.toldAt = -1;
    this.node.remove();
    this.holder.describe([], 0, 0);
  }

  private keys = (event: KeyboardEvent): void => {
    const log = this.held && this.holder.frame().logs[this.held.mark.log];
    if (!this.held || !log) return;
    const step = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, PageDown: -10, PageUp: 10 }[
      event.key
    ];
    if (step !== undefined) this.move(this.offset + step);
    else if (event.key === "Home") this.move(log.logStart);
    else if (event.key === "End") this.move(log.leo);
    else if (event.key === "Enter") void this.apply();
    else if (event.key === "m" || event.key === "M") this.next();
    else if (event.key === "w" || event.key === "W") this.why();
    else if (event.key === "Escape") this.holder.stage.querySelector<HTMLElement>("canvas.tapes")!.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  /** Opens the explanation of why the group is at this offset. */
  private why(): void {
    const h = this.held!;
    const frame = this.holder.frame();
    const log = frame.logs[h.mark.log]!;
    this.holder.pick({
      kind: "mark",
      topic: frame.topics[log.topic]?.name ?? "",
      partition: log.partition,
      group: h.mark.groupName,
    });
  }

  /** Moves the focus to the next offset marker of the row. */
  private next(): void {
    const h = this.held!;
    const list = handlesOf(this.holder.frame(), this.holder.renderer, h.row);
    const at = list.findIndex((o) => o.what === h.what && o.mark.groupName === h.mark.groupName);
    const next = list[(at + 1) % Math.max(1, list.length)];
    if (next) this.grabHandle(next, true);
  }
}
