import { html, LitElement, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { downloadFile } from "../common/download.ts";
import { loadWithRetry } from "../common/load-with-retry.ts";
import { words as numbers } from "../lang/numbers.ts";
import { words } from "../lang/seat.ts";
import { inTabs, roomPage } from "../source/address.ts";
import { tones } from "../source/cell.ts";
import { MemberState, type Note, type Seat, type SeatPart, Tone } from "../source/frame.ts";
import { SeatSource } from "../source/seat-source.ts";
import type { SourceState } from "../source/source.ts";
import { clockCard } from "./countdown.ts";
import "./partition-canvas.ts";
import { acquireKey } from "./seat-key.ts";
import { asksName, joinAs, nameForm, savedName, saveName, seatAddress } from "./seat-name.ts";

/** The interval at which the page redraws its countdowns while no frames arrive, in ms. */
const tickMs = 200;
const notesShown = 8;
const troubleMs = 20_000;
/** The maximum number of partitions that the heading lists. With more, it shows only their count. */
const maxNamed = 4;
/** The steps of the slider that sets the processing time per record, in ms. */
const paces = [0, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000];

/**
 * Default settings of the tab's consumer, in addition to those in engine/room/seat.go. URL parameters with Kafka's
 * setting names override them, for example /room/main/seat?session.timeout.ms=6000
 */
const defaults: Record<string, string> = { process: "100ms" };

/**
 * A countdown is shown when less than this fraction of its time is left. It is also shown when the consumer has
 * stopped the heartbeats or polls that reset it.
 */
const clockFrom = 0.7;

/** The page of a seat, a browser tab that is a consumer. Attributes: room, group, topics. */
@customElement("partita-seat")
export class PartitaSeat extends LitElement {
  @property() room = "main";
  @property() group = "billing";
  @property() topics = "orders";
  @property() suggested = ""; // an unused name that the name form suggests

  @state() private seat: Seat | null = null;
  @state() private link: SourceState = { kind: "opening" };
  @state() private frozen = false;
  @state() private wrong = "";
  @state() private said = "";
  @state() private naming = asksName();
  // Renders the class quiz. It is null while no quiz or notice is shown.
  @state() private ballot: typeof import("./ballot.ts").ballot | null = null;
  private pointer: typeof import("./ballot.ts").pointer | null = null; // null until the first quiz update
  private source: SeatSource | null = null;
  private heard = Promise.resolve(); // resolves when all quiz updates so far are applied
  private heardAt = 0; // when the newest frame arrived
  private spoken = 0;
  private ticker: ReturnType<typeof setInterval> | undefined;
  private first: Element[] = [];

  protected override createRenderRoot(): HTMLElement {
    this.first = [...this.children];
    return this;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener("pagehide", this.bye);
    addEventListener("pageshow", this.back);
    if (!this.naming) this.join();
  }

  /** Connects to the room. From then on, this tab is a consumer. */
  private join(): void {
    this.naming = false;
    try {
      this.source = this.connect();
    } catch (error) {
      this.link = { kind: "failed", why: error instanceof Error ? error.message : String(error) };
      return;
    }
    this.source.onstate = (link) => (this.link = link);
    this.source.onseat = (seat) => this.applySeat(seat);
    this.source.onasked = (json) => (this.heard = this.heard.then(() => this.ask(json))); // apply them in order
    this.ticker = setInterval(() => this.stale && this.requestUpdate(), tickMs);
  }

  /**
   * Applies a quiz update from the room and resends an unconfirmed vote. An empty string means that the quiz is
   * over.
   */
  private async ask(json: string): Promise<void> {
    if (!json && !this.pointer) return;
    const {
      ballot,
      applyClassState: hear,
      unconfirmedVote: unsent,
      pointer,
    } = await loadWithRetry(() => import("./ballot.ts"));
    this.ballot = hear(json) ? ballot : null;
    this.pointer = pointer;
    if (this.ballot && unsent()) void this.order(unsent());
    this.requestUpdate();
  }

  /** Creates the source of the seat's frames. Tests and the development page replace this method. */
  connect(): SeatSource {
    return new SeatSource(
      this.room,
      acquireKey(this.room).then((key) => this.config(key)),
    );
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearInterval(this.ticker);
    removeEventListener("pagehide", this.bye);
    removeEventListener("pageshow", this.back);
    this.bye();
  }

  /** Returns all records that this tab processed as CSV with a header row, oldest first. */
  history = async (): Promise<string> => (await this.source?.history()) ?? "";

  private config(key: string): string {
    const settings: Record<string, string> = {
      ...defaults,
      room: this.room,
      "group.id": this.group,
      topics: this.topics,
      name: savedName(this.room),
    };
    for (const [name, value] of new URLSearchParams(location.search))
      if (name !== "lang") settings[name] = value; // lang is for the server and is not a consumer setting
    settings.key = key; // never use a key from the URL, because other users may have the same URL
    return Object.entries(settings)
      .filter(([, value]) => value !== "")
      .map(([name, value]) => `${name}=${value.replace(/[\r\n]/g, " ")}`)
      .join("\n");
  }

  private bye = (): void => {
    this.source?.bye();
  };

  /** Reloads a page that was restored from the back/forward cache, because its consumer has left the group. */
  private back = (event: PageTransitionEvent): void => {
    if (event.persisted) location.reload();
  };

  /** True if the consumer is frozen, either by this user or by a presenter. */
  private get still(): boolean {
    return this.frozen || this.seat?.state === MemberState.frozen;
  }

  private get stale(): boolean {
    return performance.now() - this.heardAt > tickMs;
  }

  private applySeat(seat: Seat): void {
    this.seat = seat;
    this.heardAt = performance.now();
    saveName(this.room, seat.name);
    this.updateTitle();
    const news = seat.notes.filter((note) => note.seq > this.spoken);
    this.spoken = Math.max(this.spoken, seat.lastNote);
    if (news.length > 0) this.said = news.map((note) => note.text).join(" ");
    // Request the next frame now, not in requestAnimationFrame. A hidden tab gets no such callbacks, but its title
    // must stay current.
    this.source?.pull();
  }

  /** Puts the seat's name and partition count into the document title, so that they can be read in the tab strip. */
  private updateTitle(): void {
    const { seat } = this;
    if (!seat) return;
    const what = this.still ? words.isFrozen : seat.online ? String(seat.parts.length) : words.isAway;
    const title = words.title(seat.name || words.seat, what, seat.room);
    if (document.title !== title) document.title = title;
  }

  private order = async (line: string): Promise<void> => {
    this.wrong = (await this.source?.order(line)) ?? "";
  };

  private freeze(frozen: boolean): void {
    this.frozen = frozen;
    this.source?.freeze(frozen);
    this.updateTitle();
  }

  private download = async (): Promise<void> => {
    downloadFile(`${this.seat?.name || "seat"}-processed.csv`, await this.history(), "text/csv");
  };

  protected override updated(): void {
    if (!this.seat && !this.naming) return;
    for (const node of this.first) if (node.parentNode === this) node.remove();
    this.first = [];
  }

  protected override render(): TemplateResult {
    const { seat } = this;
    if (this.naming) {
      return nameForm(this.room, this.suggested, (name) => {
        joinAs(this.room, name, name !== this.suggested);
        this.join();
      });
    }
    return html`${this.banner()}${seat ? this.body(seat) : this.first.length > 0 ? nothing : html`<h1>${words.comes}</h1>`}
      <p class="unseen" role="log" aria-live="polite">${this.said}</p>`;
  }

  private banner(): TemplateResult | typeof nothing {
    const { link } = this;
    if (link.kind === "failed") {
      return html`<div class="banner bad" role="alert"><span>${link.why}</span><button type="button"
        @click=${() => location.reload()}>${words.reload}</button></div>`;
    }
    if (link.kind === "reconnecting" && !this.seat?.waiting) {
      return html`<div class="banner" role="status"><span>${link.why} ${words.tryingAgain}</span></div>`;
    }
    const pointed = this.pointer?.(this.seat?.name ?? "");
    return pointed ? html`<div class="banner pointed" role="status"><b>${pointed}</b></div>` : nothing;
  }

  private body(seat: Seat): TemplateResult {
    if (seat.waiting)
      return html`<p class="where">${words.room} <b>${seat.room}</b></p><h1>${words.wait}</h1><p class="lead">${seat.title}</p>
        <p class="ways"><a href=${roomPage()} target="_blank">${words.watch}</a></p>`;
    if (this.ballot && !this.frozen)
      return this.ballot(seat.room, seat.name, (line) => {
        void this.order(line);
        this.requestUpdate();
      });
    const out = seat.state === MemberState.crashed || seat.state === MemberState.gone;
    const since = this.stale ? performance.now() - this.heardAt : 0;
    const left = (ms: number): number => Math.max(0, ms - since);
    const another = html`<a href=${seatAddress(null)} target="_blank">${words.another}</a>`;
    const generationText = seat.generation > 0 ? html` · ${words.generation} ${seat.generation}` : nothing;
    const statusText = this.still
      ? words.frozenNow
      : !seat.online
        ? words.cutOff
        : out
          ? words.isOut
          : whatIsYours(seat);
    return html`
      <p class="where">${words.room} <b>${seat.room}</b> <span>${words.group} <b>${seat.group}</b>${generationText}</span></p>
      <h1>${seat.name ? html`<i>${seat.name}</i>` : words.you}${statusText}</h1>
      <p class="lead">${this.frozen ? (left(seat.session.left) > 0 ? words.frozen : words.frozenOut) : seat.title}${inTabs() ? html` ${another}` : nothing}</p>
      ${this.trouble(seat)}
      ${this.clocks(seat, out, left)}
      <div class="seat-columns">
        <div class="parts" aria-label=${words.partitions}>
          ${seat.parts.map((part) => partCard(part))}
          ${seat.parts.length === 0 ? html`<p class="empty">${out ? words.noMember : words.noPartition}</p>` : nothing}
        </div>
        <div class="seat-side">
          ${this.notes(seat.notes)}
          ${this.pace(seat)}
          <p class="hint">${words.processed(numbers.records(seat.processed))} <button type="button" class="quiet"
            @click=${this.download}>${words.download}</button></p>
          <p class="ways"><a href=${roomPage()} target="_blank">${words.watch}</a>
            ${inTabs() ? nothing : another}
            <a href=${seatAddress("")}>${words.rename}</a></p>
        </div>
      </div>
      <div class="seat-bar" role="group" aria-label=${words.actions}>
        ${this.wrong ? html`<p class="bad" role="alert">${this.wrong}</p>` : nothing}
        ${this.buttons(seat, out)}
      </div>`;
  }

  /** Renders the latest recent error at the top of the page. In the event list below, newer events would bury it. */
  private trouble(seat: Seat): TemplateResult | typeof nothing {
    const since = performance.timeOrigin + performance.now() - troubleMs;
    const last = seat.notes.filter((note) => note.tone === Tone.bad && note.at > since).pop();
    return last && !this.frozen ? html`<p class="lead trouble">${last.text}</p>` : nothing;
  }

  /** Renders the session and poll countdowns. They are hidden while heartbeats and polls keep resetting them. */
  private clocks(seat: Seat, out: boolean, left: (ms: number) => number): TemplateResult | typeof nothing {
    const session =
      !out && (this.still || !seat.online || left(seat.session.left) < clockFrom * seat.session.total);
    const poll = !out && (this.still || !seat.polling || left(seat.poll.left) < clockFrom * seat.poll.total);
    if (!session && !poll) return nothing;
    return html`<div class="clocks">
      ${session ? clockCard({ ...seat.session, left: left(seat.session.left) }, "session", words.session, out) : nothing}
      ${poll ? clockCard({ ...seat.poll, left: left(seat.poll.left) }, "poll", words.poll, out) : nothing}</div>`;
  }

  private notes(notes: Note[]): TemplateResult {
    const newest = [...notes].reverse().slice(0, notesShown);
    return html`<ol class="say" aria-label=${words.whatHappened}>${newest.map((n) => html`<li class="tone ${tones[n.tone]}">${n.text}</li>`)}
      ${newest.length === 0 ? html`<li>${words.nothingYet}</li>` : nothing}</ol>`;
  }

  private pace(seat: Seat): TemplateResult {
    const at = paces.findIndex((ms) => ms >= seat.processMs);
    return html`<label class="pace">${words.timeToProcess} <b>${paceOf(seat.processMs)}</b>
      <input type="range" min="0" max=${paces.length - 1} step="1" .value=${String(at < 0 ? paces.length - 1 : at)}
        aria-valuetext=${paceOf(seat.processMs)}
        @input=${(e: Event) => void this.order(`process=${paces[Number((e.target as HTMLInputElement).value)]}ms`)}></label>`;
  }

  private buttons(seat: Seat, out: boolean): TemplateResult {
    const button = (label: string, line: string, look = ""): TemplateResult =>
      html`<button type="button" class=${look} @click=${() => void this.order(line)}>${label}</button>`;
    if (this.frozen)
      return html`<button type="button" class="go" @click=${() => this.freeze(false)}>${words.thaw}</button>`;
    if (out) return html`${button(words.restart, "restart", "go")}`;
    // A presenter froze this consumer, and only a presenter can unfreeze it.
    if (this.still) return html``;
    return html`
      ${button(seat.uncommitted > 0 ? words.commitSome(seat.uncommitted) : words.commit, "commit", "go")}
      ${seat.polling ? button(words.stopPolling, "stop") : button(words.pollAgain, "poll")}
      <button type="button" @click=${() => this.freeze(true)}>${words.freeze}</button>
      ${button(words.leave, "leave")}
      ${button(words.crash, "crash", "danger")}`;
  }
}

/** Returns the rest of the heading after the consumer's name: a text about the partitions that it reads. */
function whatIsYours(seat: Seat): string {
  const { parts } = seat;
  if (parts.length === 0) return seat.state === MemberState.joining ? words.joins : words.hasNone;
  const topics = new Set(parts.map((part) => part.label.replace(/-\d+$/, "")));
  if (parts.length > maxNamed || topics.size > 1) return words.hasMany(parts.length);
  const numbered = parts.map((part) => part.label.slice(part.label.lastIndexOf("-") + 1));
  return parts.length === 1 ? words.hasOne(numbered[0]!) : words.hasSome(numbered);
}

function partCard(part: SeatPart): TemplateResult {
  const committedLabel =
    part.committed >= 0 ? html`<span>${words.committed(part.committed)}</span>` : nothing;
  const processedLabel =
    part.processed > part.committed ? html`<span>${words.processedTo(part.processed)}</span>` : nothing;
  return html`<section class="part" aria-label=${part.label}>
    <h2>${part.label} <span>${part.detail}</span></h2>
    <partita-part .owned=${part}></partita-part>
    <p class="marks">${committedLabel}${processedLabel}</p>
  </section>`;
}

const paceOf = (ms: number): string =>
  ms < 1000 ? numbers.milliseconds(ms) : numbers.seconds(String(ms / 1000));
