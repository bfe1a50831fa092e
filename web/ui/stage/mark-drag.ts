import { addStyles } from "../common/add-styles.ts";
import { lineOf } from "../common/script-lines.ts";
import { words } from "../lang/mark-drag.ts";
import { type Frame, type Handle, MemberKind, MemberState, type Strip } from "../source/frame.ts";
import { logOf, nameOf, type Thing } from "./item.ts";
import css from "./mark-drag.lazy.css";
import type { StageState, TipLine } from "./stage-state.ts";

addStyles(css);

/** The maximum distance at which the pointer grabs a handle, in px. Touch gets more tolerance. */
const reach = { mouse: 13, touch: 24 };

/** The services of class Explorer that a drag needs. */
interface Pointer {
  pointOf(event: PointerEvent): [number, number];
  showTip(lines: TipLine[], x: number, y: number): void;
}

type Place = Thing & { kind: "mark" };

/** Returns the group and the partition of a handle. Unlike its index, they stay valid in later frames. */
function placeOf(frame: Frame, { mark }: Handle): Place {
  const { log, group } = frame.marks[mark]!;
  const { topic, partition } = frame.logs[log]!;
  return { kind: "mark", topic: frame.topics[topic]!.name, partition, group: frame.groups[group]!.name };
}

/** Returns the script line that moves a handle to an offset, or "" if no command can move that handle. */
export function lineFor(frame: Frame, h: Handle, offset: number): string {
  const [mark, place] = [frame.marks[h.mark]!, placeOf(frame, h)];
  const owner = frame.groups[mark.group]!.members[mark.member];
  const ours = owner && owner.kind === MemberKind.sim && owner.state <= MemberState.idle;
  if (h.position) return ours ? lineOf(["consumer", "seek", owner.name, nameOf(place), String(offset)]) : "";
  if (ours && offset === (mark.processed >= 0 ? mark.processed : mark.position))
    return lineOf(["consumer", "commit", owner.name]);
  return lineOf(["group", "reset", place.group, nameOf(place), String(offset)]);
}

/** Lets the user move a committed offset or a position, with the pointer or the keyboard. */
export class MarkDrag {
  /** Whether the pointer has moved a handle since the last press. */
  dragged = false;
  private node = document.createElement("div");
  private held: { place: Place; position: boolean; from: number } | null = null;
  private offset = 0;
  private same = { line: "", command: "" }; // the Kafka command of a script line
  private wrong = "";

  constructor(
    private stage: StageState,
    private explorer: Pointer,
  ) {
    Object.assign(this.node, {
      className: "grip",
      role: "slider",
      onkeydown: this.keys,
      onblur: () => this.release(),
    });
    this.node.append(document.createElement("span"), document.createElement("i"));
  }

  get isActive(): boolean {
    return this.held !== null;
  }

  /** The handles of a partition in the newest picture, in the order of the keyboard. */
  private handlesOf(log: number): Handle[] {
    const { act, frame, layout } = this.stage;
    return act ? layout!.handles.filter((h) => frame!.marks[h.mark]!.log === log) : [];
  }

  /** The handle that the user holds, in the newest picture. */
  private get handle(): Handle | undefined {
    const { held, stage } = this;
    const frame = stage.frame!;
    if (!held) return undefined;
    return this.handlesOf(logOf(frame, held.place)).find(
      (h) => h.position === held.position && placeOf(frame, h).group === held.place.group,
    );
  }

  private get strips(): Strip[] {
    return this.stage.layout!.strips.filter((s) => s.log === logOf(this.stage.frame!, this.held!.place));
  }

  /** Returns the handle that is nearest to the pointer, if one is in reach. */
  handleAt(event: PointerEvent): Handle | undefined {
    const [x, y] = this.explorer.pointOf(event);
    const distance = (h: Handle): number => Math.hypot(x - h.x, y - h.y);
    const limit = event.pointerType === "touch" ? reach.touch : reach.mouse;
    const handles = this.stage.act ? this.stage.layout!.handles : [];
    return handles.filter((h) => distance(h) <= limit).sort((a, b) => distance(a) - distance(b))[0];
  }

  private grab(frame: Frame, h: Handle, focus: boolean): void {
    const place = placeOf(frame, h);
    const { group, member } = frame.marks[h.mark]!;
    const owner = frame.groups[group]!.members[member];
    this.held = { place, position: h.position, from: h.offset };
    this.node.className = `grip g${owner?.color || 1}`;
    this.node.ariaLabel = h.position
      ? words.position(owner?.name ?? place.group, nameOf(place))
      : words.committed(place.group, nameOf(place));
    if (!this.node.isConnected) this.stage.picture.parentElement!.append(this.node);
    this.node.tabIndex = focus ? 0 : -1;
    this.move(h.offset);
    if (focus) this.node.focus();
  }

  /** Handles pointerdown. If the pointer is on a handle, moving the pointer then drags that handle. */
  press(event: PointerEvent): void {
    const { picture, frame } = this.stage;
    const handle = event.button === 0 && this.handleAt(event);
    this.dragged = false;
    if (!handle) return;
    try {
      if (event.pointerType !== "touch") picture.setPointerCapture(event.pointerId); // a touch is captured anyway
    } catch {
      return; // the pointer has already been released
    }
    const until = new AbortController();
    const move = (e: PointerEvent): void => {
      if (!this.dragged && Math.abs(e.clientX - event.clientX) < 3) return;
      if (!this.dragged) this.grab(frame!, handle, false);
      this.dragged = true;
      const [x] = this.explorer.pointOf(e);
      const strip = this.held && this.strips.reduce((best, s) => (s.x <= x ? s : best), this.strips[0]!);
      if (strip) this.move(strip.first + Math.round((x - strip.x) / strip.pitch)); // also left of the visible records
    };
    const end = (e: PointerEvent): void => {
      until.abort();
      if (e.type === "pointerup") void this.apply();
      else this.release();
    };
    picture.addEventListener("pointermove", move, { signal: until.signal });
    picture.addEventListener("pointerup", end, { signal: until.signal });
    picture.addEventListener("pointercancel", end, { signal: until.signal });
  }

  /** Moves the keyboard focus to the first handle of a partition, or else of the picture. */
  enter(log: number): void {
    const first = this.handlesOf(log)[0] ?? this.handlesOf(this.stage.layout!.strips[0]?.log ?? -1)[0];
    if (first) this.grab(this.stage.frame!, first, true);
  }

  /** The script line that moves the held handle to the chosen offset, or "" if it cannot be moved. */
  private get line(): string {
    const line = this.handle ? lineFor(this.stage.frame!, this.handle, this.offset) : "";
    return line && this.stage.whose + line;
  }

  private move(offset: number): void {
    const frame = this.stage.frame!;
    const log = frame.logs[logOf(frame, this.held!.place)];
    if (!log) return;
    this.offset = Math.max(log.logStart, Math.min(log.leo, offset));
    this.wrong = "";
    const { line } = this;
    const moved = this.offset !== this.held!.from;
    this.node.firstElementChild!.textContent = String(this.offset);
    Object.assign(this.node, {
      ariaValueMin: log.logStart,
      ariaValueMax: log.leo,
      ariaValueNow: this.offset,
      ariaValueText: !line ? words.fixed : moved ? words.to(this.offset, line) : words.now(this.offset),
    });
    if (moved && line) void this.askKafkaCommand(line);
    this.place();
  }

  private async askKafkaCommand(line: string): Promise<void> {
    if (this.same.line === line) return;
    const same = (this.same = { line, command: "" });
    same.command = await this.stage.same(line);
    this.place();
  }

  /** Places the held handle and its tooltip. Call it for each new picture, because the records scroll. */
  place(): void {
    const { handle, held, line, offset } = this;
    if (!held) return;
    const strip = this.strips.reduce((best, s) => (s.first <= offset ? s : best), this.strips[0]!);
    if (!handle || !strip) {
      this.release();
      return;
    }
    const { scale } = this.stage;
    const x = strip.x + Math.min(strip.w, Math.max(0, offset - strip.first) * strip.pitch);
    this.node.style.transform = `translate(${x * scale}px, ${(strip.y - 4) * scale}px)`;
    this.node.style.setProperty("--high", `${(handle.y - strip.y - 4) * scale}px`);
    const moved = line !== "" && offset !== held.from;
    const warning = this.wrong || (moved && line.includes("group reset") ? handle.warning : "");
    const lines: TipLine[] = [
      { text: this.node.ariaLabel! },
      moved
        ? { text: line, look: "code" }
        : line
          ? { text: words.how }
          : { text: words.fixed, look: "wrong" },
      { text: moved && this.same.line === line ? this.same.command : "", look: "code kafka" },
      { text: warning, look: "wrong" },
    ];
    this.explorer.showTip(
      lines.filter((l) => l.text),
      x,
      handle.y + 4,
    );
  }

  /** Runs the script line. An error appears at the handle if the handle has the focus, and otherwise in the banner. */
  private async apply(): Promise<void> {
    const { held, line, offset } = this;
    const wrong = held && line && offset !== held.from ? await this.stage.act!(line) : "";
    const focused = this.node.matches(":focus");
    if (wrong) this.stage.send(focused ? "say" : "refused", wrong);
    else if (held) held.from = offset;
    this.wrong = wrong;
    if (focused) this.place();
    else this.release();
  }

  private release(): void {
    if (!this.held) return;
    this.held = null;
    this.node.remove();
    this.explorer.showTip([], 0, 0);
  }

  private keys = (event: KeyboardEvent): void => {
    const { stage, held, handle } = this;
    const key = event.key.toLowerCase();
    const step = {
      arrowleft: -1,
      arrowdown: -1,
      arrowright: 1,
      arrowup: 1,
      pagedown: -10,
      pageup: 10,
      home: -Infinity,
      end: Infinity,
    }[key];
    if (!held || !handle) return;
    const row = this.handlesOf(logOf(stage.frame!, held.place));
    if (step !== undefined) this.move(this.offset + step);
    else if (key === "enter") void this.apply();
    else if (key === "m") this.grab(stage.frame!, row[(row.indexOf(handle) + 1) % row.length]!, true);
    else if (key === "w") stage.pick(held.place);
    else if (key === "escape") stage.picture.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
}
