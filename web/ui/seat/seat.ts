import { html, LitElement, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { downloadFile } from "../common/download.ts";
import { loadWithRetry } from "../common/load-with-retry.ts";
import { words } from "../lang/seat.ts";
import { quickMs } from "../shared/constants.ts";
import { roomPage } from "../source/address.ts";
import { MemberState, type Seat } from "../source/frame.ts";
import { SeatSource } from "../source/seat-source.ts";
import type { SourceState } from "../source/source.ts";
import { showIcon } from "./seat-icon.ts";
import { acquireKey, savedInstance, saveInstance } from "./seat-key.ts";
import { asksName, joinAs, nameForm, savedName, saveName } from "./seat-name.ts";
import { seatView } from "./seat-view.ts";

/**
 * Default settings of the tab's consumer, in addition to those in engine/room/seat.go. URL parameters with Kafka's
 * setting names override them, for example /room/main/seat?session.timeout.ms=6000
 */
const defaults: Record<string, string> = { process: `${quickMs}ms` };

/** The page of a seat, a browser tab that is a consumer. Attributes: room, group, topics. */
@customElement("partita-seat")
export class PartitaSeat extends LitElement {
  @property() room = "main";
  @property() group = "billing";
  @property() topics = "orders";
  @property() suggested = ""; // an unused name that the name form suggests

  @state() private seat: Seat | null = null;
  @state() private link: SourceState = { kind: "opening" };
  @state() private wrong = "";
  @state() private naming = asksName();
  // Renders the class quiz. It is null while no quiz or notice is shown.
  @state() private ballot: typeof import("./ballot.ts").ballot | null = null;
  private pointer: typeof import("./ballot.ts").pointer | null = null; // null until the first quiz update
  private source: SeatSource | null = null;
  private heard = Promise.resolve(); // resolves when all quiz updates so far are applied
  private first: Element[] = [];
  private key = "";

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
    removeEventListener("pagehide", this.bye);
    removeEventListener("pageshow", this.back);
    this.bye();
  }

  private config(key: string): string {
    this.key = key;
    const settings: Record<string, string> = {
      ...defaults,
      room: this.room,
      "group.id": this.group,
      topics: this.topics,
      name: savedName(this.room),
      "group.instance.id": savedInstance(key),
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

  private applySeat(seat: Seat): void {
    if (seat.instance !== this.seat?.instance) saveInstance(this.key, seat.instance);
    this.seat = seat;
    saveName(this.room, seat.name);
    // The title and the icon tell the tabs apart in the browser's tab bar.
    const what =
      seat.state === MemberState.frozen
        ? words.isFrozen
        : seat.online
          ? String(seat.partitions.length)
          : words.isAway;
    const title = words.title(seat.name || words.seat, what, seat.room);
    if (document.title !== title) document.title = title;
    showIcon(seat.color, seat.name);
    // Request the next frame now, not in requestAnimationFrame. A hidden tab gets no such callbacks, but its title
    // must stay current.
    this.source?.pull();
  }

  private order = async (line: string): Promise<void> => {
    this.wrong = (await this.source?.order(line)) ?? "";
  };

  private resize = (width: number, height: number): void => {
    void this.source?.order(`size ${width} ${height}`);
  };

  private download = async (): Promise<void> => {
    downloadFile(`${this.seat?.name || "seat"}-processed.csv`, await this.source!.history(), "text/csv");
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
    return html`${this.banner()}${seat ? this.body(seat) : this.first.length > 0 ? nothing : html`<h1>${words.comes}</h1>`}`;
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
        <p><a href=${roomPage()} target="_blank">${words.watch}</a></p>`;
    if (this.ballot && !seat.canThaw)
      return this.ballot(seat.room, seat.name, (line) => {
        void this.order(line);
        this.requestUpdate();
      });
    return seatView(seat, {
      home: this.group,
      wrong: this.wrong,
      order: this.order,
      resize: this.resize,
      download: this.download,
    });
  }
}
