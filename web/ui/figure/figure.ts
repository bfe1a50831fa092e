import { html, LitElement, nothing, type TemplateResult } from "lit";
import { customElement, state } from "lit/decorators.js";
import { type Action, actionsFor, lineNow } from "../app/actions.ts";
import type { Reached } from "../app/goals.ts";
import { safely } from "../common/safely.ts";
import type { ToFigure } from "../embed/messages.ts";
import type { PartitaResult } from "../embed/types.d.ts";
import { words as app } from "../lang/app.ts";
import { words } from "../lang/figure.ts";
import "../app/goals.ts";
import { icons } from "../common/icons.ts";
import { fragmentOf, scriptOf } from "../run/share.ts";
import { EngineSource } from "../source/engine-source.ts";
import { type Frame, type Goal, Tone } from "../source/frame.ts";
import { Session } from "../source/session.ts";
import { cellsWanted } from "../stage/layout.ts";
import type { PartitaStage } from "../stage/stage.ts";
import type { Thing } from "../stage/thing.ts";
import "../stage/stage.ts";
import { buttonsOf } from "./buttons.ts";
import { choices, choosable, withLine } from "./choices.ts";
import { findParts } from "./parts.ts";
import { keysPass, letPass } from "./passing.ts";
import { kept } from "./policy.ts";
import { alone, listen, notifyEmbedder, notifyHeight, stateOf } from "./telling.ts";
import { applyLook, dressForPaper, language, namedButtons, showsTransport, startsByClick } from "./wishes.ts";

/** What stands around the stage follows the frames this often at most, in ms. */
const textEveryMs = 200;
/** So much of a figure must be in sight before it starts; it goes on until nothing is. */
const seenFrom = 0.3;

/**
 * A figure in somebody else's text: the stage, what just happened, a row to play and to do
 * something. Its consumers are its buttons.
 */
@customElement("partita-figure")
export class PartitaFigure extends LitElement {
  @state() private trouble = "";
  @state() private playground = ""; // its address, with this run
  @state() private chosen: Thing | null = null; // a consumer, while one is asked what is to happen to it
  private frame: Frame | null = null;
  private source: EngineSource | null = null;
  private session: Session | null = null;
  private script = "";
  private seen = false; // enough of it to let it move
  private inView = false; // any of it
  private textAt = 0;
  private height = 0; // that was told last
  private printsDark = false; // as the page around, which prints its backgrounds
  private opened: Promise<void> = Promise.resolve();
  private resized: ResizeObserver | undefined; // also one that stands still takes a new layout

  protected override createRenderRoot(): HTMLElement {
    const links = [...this.querySelectorAll<HTMLAnchorElement>("a[hreflang]")];
    this.playground = (links.find((a) => a.hreflang === language) ?? links[0])?.href ?? "";
    this.replaceChildren();
    return this;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.tabIndex = 0;
    document.body.classList.toggle("alone", alone);
    this.setAttribute("role", "group");
    this.setAttribute("aria-label", words.label);
    const end = document.createElement("span");
    end.tabIndex = -1;
    this.after(end);
    keysPass(letPass(this, end));
    listen((message) => void this.hear(message));
    new IntersectionObserver((entries) => this.see(entries.at(-1)!), {
      threshold: [0, 0.01, seenFrom],
    }).observe(this);
    dressForPaper(() => this.printsDark);
    addEventListener("beforeprint", this.show);
    this.opened = this.open();
  }

  /** Begins the run that the address carries, or that stands in the page. */
  private async open(): Promise<void> {
    try {
      const script = (await scriptOf(location.hash)) ?? this.getAttribute("script"); // of a figure that is one file
      if (!script?.trim()) throw new Error(words.noScript);
      this.script = script;
      await this.begin();
    } catch (error) {
      this.fail(error instanceof Error ? error.message : String(error));
    }
  }

  private async begin(): Promise<void> {
    const parts = await findParts();
    this.session?.close();
    this.frame = null;
    this.trouble = "";
    this.source = new EngineSource(startsByClick ? `${this.script}\npause` : this.script, NaN, parts);
    this.source.hold(!this.seen);
    const session = new Session(this.source);
    this.session = session;
    session.onerror = (text) => this.fail(text);
    session.ondraw = (frame, fresh) => safely(() => this.draw(frame, fresh));
    await new Promise<void>((open) => {
      session.onstate = (state) => {
        if (state.kind === "failed") this.fail(state.why, state.line);
        open();
      };
    });
    if (this.stage?.layout) this.arranged();
  }

  /** Says what is wrong, here and to the page around. */
  fail(why: string, line?: number): void {
    const text = (!this.frame && line === undefined && kept()) || why;
    this.trouble = text;
    notifyEmbedder({ partita: "error", text, line });
  }

  private get stage(): PartitaStage | null {
    return this.querySelector("partita-stage");
  }

  private draw(frame: Frame, fresh: boolean): void {
    const first = !this.frame;
    const now = performance.now();
    this.frame = frame;
    if (first || (fresh && now - this.textAt > textEveryMs)) {
      this.textAt = now;
      this.requestUpdate();
      this.performUpdate();
    }
    if (first || this.inView) this.stage!.draw(frame, fresh); // out of view, somebody asked for its state
    if (!first) return;
    this.resized ??= new ResizeObserver(() => this.inView && this.show()); // after the stage's own
    this.resized.observe(this.stage!);
    this.rest();
    if (!this.inView) this.stage!.rest();
  }

  /** A figure out of sight stands still, and costs little: its picture is drawn again when any of it comes into view. */
  private see({ isIntersecting, intersectionRatio }: IntersectionObserverEntry): void {
    const came = isIntersecting && !this.inView;
    this.inView = isIntersecting;
    if (came) this.show();
    else if (!isIntersecting) this.stage?.rest();
    const seen = intersectionRatio >= (this.seen ? 0.01 : seenFrom);
    if (this.seen === seen) return;
    this.seen = seen;
    this.rest();
  }

  private show = (): void => {
    if (!this.frame && this.session?.frame) this.draw(this.session.frame, true); // nobody has seen it yet
    if (this.frame) this.stage!.draw(this.frame, false);
  };

  private rest(): void {
    this.source?.hold(!this.seen);
    if (this.frame) this.session!.rest(!this.seen); // the first picture is drawn in any case
  }

  /** The stage has a new layout: ask for as many cells as fit now. */
  private arranged = (): void => {
    const { layout } = this.stage!;
    if (!layout || !this.session) return;
    this.session.view = { ...this.session.view, cells: cellsWanted(layout) };
    requestAnimationFrame(this.measure); // what stands below it has its height then
  };

  /** Says which height would suit what there is now. */
  private measure = (): void => {
    const height = Math.ceil(this.stage!.liked + this.clientHeight - this.stage!.clientHeight);
    if (height === this.height) return;
    const first = this.height === 0;
    this.height = height;
    notifyHeight(height);
    if (!first) return;
    notifyEmbedder({ partita: "ready", height });
    this.dispatchEvent(new CustomEvent("partita-ready", { bubbles: true })); // for a script beside it
  };

  private async run(line: string): Promise<PartitaResult> {
    const results = await this.session!.run(line);
    const wrong = results.find((r) => r.failed);
    return { failed: wrong !== undefined, text: wrong?.text ?? results.map((r) => r.text).join("\n") };
  }

  /** Runs a line of a button, and tells the page around. */
  private act = async (line: string): Promise<void> => {
    this.chosen = null;
    const { failed, text } = await this.run(line);
    this.trouble = failed ? text : "";
    if (!failed) notifyEmbedder({ partita: "asked", line });
  };

  /** The goals; reached="1 3" names those that were reached at an earlier visit, from 1 on. */
  private goals({ goals }: Frame): Goal[] {
    const before = this.getAttribute("reached")?.split(" ") ?? [];
    return goals.map((goal, i) =>
      goal.reached < 0 && before.includes(String(i + 1)) ? { ...goal, reached: 0, missing: "" } : goal,
    );
  }

  /** Whether each goal is reached, for a learning platform. */
  get marks(): boolean[] {
    return this.frame ? this.goals(this.frame).map((goal) => goal.reached >= 0) : [];
  }

  private reach = (event: CustomEvent<Reached>): void => notifyEmbedder({ partita: "goal", ...event.detail });

  /** A press on a consumer asks what is to happen to it, and a second one takes that back. */
  private pick = ({ detail }: CustomEvent<Thing>): void => {
    const member = choosable(this.frame, detail);
    if (member && !showsTransport) return void this.act(choices(member)[0]!.line);
    this.chosen = member && member !== choosable(this.frame, this.chosen) ? detail : null;
  };

  private async hear(message: ToFigure): Promise<void> {
    if (message.partita === "look") {
      this.printsDark = message.prints ?? false;
      return applyLook(message);
    }
    await this.opened;
    const { id } = message;
    if (message.partita === "run")
      notifyEmbedder({ partita: "answer", id, answer: await this.run(message.line) });
    else if (message.partita === "state")
      notifyEmbedder({ partita: "answer", id, answer: stateOf(await this.session!.look()) });
    else if (message.partita === "reset") {
      await this.begin();
      notifyEmbedder({ partita: "answer", id, answer: { failed: this.trouble !== "", text: this.trouble } });
    }
  }

  private toggle = (): void => void this.run(this.frame?.paused ? "play" : "pause");

  private step = async (): Promise<void> => {
    if (!this.frame?.paused) await this.run("pause");
    await this.run("step");
  };

  /** Lets the link lead to what stands here now. */
  private follow = async (event: Event): Promise<void> => {
    const link = event.currentTarget as HTMLAnchorElement;
    const { failed, text } = await this.run("show script");
    if (!failed) link.hash = await fragmentOf(text);
  };

  protected override render(): TemplateResult {
    const { frame } = this;
    const chosen = choosable(frame, this.chosen);
    const trouble = chosen
      ? words.choose(chosen.name)
      : frame
        ? this.trouble
        : withLine(this.trouble, this.script);
    const news = frame?.headline;
    const bad = this.trouble || (!chosen && news?.tone === Tone.bad);
    return html`<partita-stage low .selected=${this.chosen} .legend=${this.clientHeight >= 360} @pick=${this.pick} @arranged=${this.arranged} @toggle-play=${this.toggle}
        @line=${(e: CustomEvent<string>) => void this.act(e.detail)}></partita-stage>
      <p class="news ${bad ? "grave" : ""}" role="status">${trouble || news?.text || (frame ? (frame.groups.length > 0 ? app.welcome : words.arrive) : nothing)}</p>
      ${frame?.goals.length ? html`<partita-goals .goals=${this.goals(frame)} @partita-goal=${this.reach} @partita-solved=${() => notifyEmbedder({ partita: "solved", goals: frame.goals.length })}></partita-goals>` : nothing}
      ${showsTransport ? this.row(frame) : nothing}`;
  }

  /** What one can do now: to the consumer that was pressed, or what the author or the moment offers. */
  private offers(frame: Frame): Action[] {
    const member = choosable(frame, this.chosen);
    if (member) return choices(member);
    return namedButtons === null ? actionsFor(frame) : buttonsOf(frame, namedButtons);
  }

  private row(frame: Frame | null): TemplateResult {
    const paused = frame?.paused ?? true;
    const named = namedButtons !== null;
    return html`<div class="row ${choosable(frame, this.chosen) ? "asks" : named ? "named" : ""}">
      <button type="button" aria-label=${paused ? words.play : words.pause} @click=${this.toggle}>${paused ? icons.play() : icons.pause()}</button>
      ${named ? nothing : html`<button type="button" aria-label=${words.on} @click=${this.step}>${icons.on()}</button>`}
      ${frame ? this.offers(frame).map((a) => html`<button type="button" class="act" title=${a.line} @click=${(e: MouseEvent) => e.detail < 2 && void this.act(named ? a.line : lineNow(this.frame, a))}>${a.label}</button>`) : nothing}
      ${this.playground ? html`<a href="${this.playground}${location.hash}" target="_blank" rel="noopener" @pointerenter=${this.follow} @focus=${this.follow}><span class=${named ? "unseen" : ""}>${words.open}</span> ${icons.out()}</a>` : nothing}
    </div>`;
  }
}
