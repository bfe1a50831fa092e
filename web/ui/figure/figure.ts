import { html, nothing, type TemplateResult } from "lit";
import { customElement, state } from "lit/decorators.js";
import { type Action, actionsFor, lineNow } from "../app/actions.ts";
import type { Reached } from "../app/goals.ts";
import type { ToFigure } from "../embed/messages.ts";
import type { PartitaResult } from "../embed/types.d.ts";
import { words as app } from "../lang/app.ts";
import { words } from "../lang/figure.ts";
import { busy } from "../source/busy.ts";
import { StageHost } from "../stage/stage-host.ts";
import "../app/goals.ts";
import { icons } from "../common/icons.ts";
import { panelIcons } from "../common/panel-icons.ts";
import { type Header, headerOf } from "../common/script-header.ts";
import { fragmentOf, scriptOf } from "../run/share-link.ts";
import { usualMs } from "../shared/constants.ts";
import { EngineSource } from "../source/engine-source.ts";
import { type Frame, type Goal, Tone } from "../source/frame.ts";
import type { Head } from "../source/messages.ts";
import { type Answer, Session } from "../source/session.ts";
import type { Thing } from "../stage/item.ts";
import { buttonsOf, checkButtons, earlyButtons } from "./buttons.ts";
import { choices, choosable, withLine } from "./consumer-actions.ts";
import { policyViolation } from "./csp-violation.ts";
import { alone, listen, notifyEmbedder, notifyHeight, stateOf } from "./embed-messaging.ts";
import { findParts } from "./load-engine.ts";
import { forwardPageKeys, makeSingleTabStop } from "./scroll-and-focus.ts";
import {
  applyLook,
  language,
  namedButtons,
  showsTransport,
  startsByClick,
  useLightThemeForPrint,
  wantsSmallEngine,
} from "./url-options.ts";

/** The fraction of a figure that must be visible before it starts. It then runs until it is out of view. */
const seenFrom = 0.3;

/** Returns the lines that play while the reader watches: those from the first caption on. */
const playedLines = (script: string): string => /^\s*#\s*caption\s*:.*/ms.exec(script)?.[0] ?? "";

/** Returns a script that is paused when the reader arrives: before its first caption, or else at its end. */
function pausedAtStart(script: string): string {
  const played = playedLines(script);
  return played ? `${script.slice(0, -played.length)}pause\n${played}` : `${script}\npause`;
}

/**
 * A figure that is embedded in another site. It shows the stage, the latest event, and a row of playback and
 * action buttons. The user can also click a consumer to act on it.
 */
@customElement("partita-figure")
export class PartitaFigure extends StageHost {
  @state() private trouble = "";
  @state() private playground = ""; // the URL of the playground, for the link that opens this run there
  @state() private chosen: Thing | null = null; // the consumer that the user clicked, while its actions are offered
  /** Renders the action buttons in place of the usual ones. The editor sets it, to make them editable. */
  @state() renderButtons: ((actions: Action[], press: (action: Action) => void) => TemplateResult) | null =
    null;
  @state() private early: string | null = null; // the author's button that was pressed before the engine ran
  private full = !wantsSmallEngine(); // true if the figure runs the full engine
  private head: Head | undefined; // of the picture that the reader sees until the engine runs
  private source: EngineSource | null = null;
  private script = "";
  private header: Header = headerOf("");
  private seen = false; // true if enough of the figure is visible to run it
  private height = 0; // the height last reported to the embedding page
  private printsDark = false; // true if the embedding page prints its background colours
  private opened: Promise<void> = Promise.resolve();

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
    forwardPageKeys(makeSingleTabStop(this, end));
    listen((message) => void this.handleMessage(message));
    new IntersectionObserver((entries) => this.handleVisibility(entries.at(-1)!), {
      threshold: [0, 0.01, seenFrom],
    }).observe(this);
    useLightThemeForPrint(() => this.printsDark);
    notifyEmbedder({ partita: "loading" });
    const painted = performance.getEntriesByName("first-contentful-paint")[0];
    if (painted && document.querySelector("img.first-picture"))
      this.followPicture(performance.timeOrigin + painted.startTime);
    this.opened = this.open();
  }

  /** Starts the script from the URL fragment or, without a fragment, from the script attribute. */
  private async open(): Promise<void> {
    try {
      // A figure that was exported as a single file has its script in the attribute.
      const script = (await busy(scriptOf(location.hash))) ?? this.getAttribute("script");
      if (!script?.trim()) throw new Error(words.noScript);
      this.script = script;
      await this.begin();
    } catch (error) {
      this.fail(error instanceof Error ? error.message : String(error));
    }
  }

  /** Replaces the figure's script, and resolves when the new script has started. */
  play(script: string): Promise<void> {
    return (this.opened = this.opened.then(() => {
      this.script = script;
      return this.begin().catch((error: Error) => this.fail(error.message));
    }));
  }

  /** Stops the clock after the latest script has started. */
  async pause(): Promise<void> {
    await this.opened;
    await this.session?.run("pause");
  }

  /** Sends a read-only question to the figure's room (engine/room/query.go). */
  async ask(question: string): Promise<Answer> {
    await this.updateComplete; // the figure opens when it is connected
    await this.opened;
    return this.session?.ask(question) ?? { failed: true, text: this.trouble };
  }

  /** Lets the run go on from a picture that has moved since the given time, in Unix ms. */
  private followPicture(since: number): void {
    if (!this.session && !startsByClick && !matchMedia("(prefers-reduced-motion: reduce)").matches)
      this.head = { since, maxMs: usualMs };
  }

  /** Starts the figure's script, or another script that has the same header. */
  private async begin(script = startsByClick ? pausedAtStart(this.script) : this.script): Promise<void> {
    const { title, buttons, view } = headerOf(this.script);
    this.header = { title, buttons: namedButtons ?? buttons, view };
    this.requestUpdate();
    const parts = await busy(findParts(this.full));
    this.session?.close();
    this.frame = null;
    this.trouble = "";
    this.requestUpdate();
    await this.updateComplete;
    this.stage.measure();
    this.setAttribute("aria-label", title || words.label);
    // The engine for figures checks the buttons too, when it decides whether it can run the script.
    const buttonLines = namedButtons?.map((item) => `\n# button: ${item}`).join("") ?? "";
    this.source = new EngineSource(script + buttonLines, this.head, parts, !this.seen);
    const session = new Session(this.source);
    this.attach(session);
    session.onerror = (text) => this.fail(text);
    const needsConsole = await new Promise<boolean>((resolve) => {
      session.onstate = (state) => {
        if (state.kind === "open") return void session.look().then(() => resolve(false));
        if (state.kind === "failed" && !state.needsConsole) this.fail(state.why, state.line);
        resolve(state.kind === "failed" && state.needsConsole === true);
      };
    });
    if (needsConsole) {
      this.full = true;
      await this.begin(script);
    }
    this.head = undefined;
  }

  private startAgain = (): void => {
    this.chosen = null;
    void this.play(this.script);
  };

  /** Shows a mistake in a button as soon as the figure starts, so that the author sees it before a reader does. */
  private async reportWrongButton(session: Session): Promise<void> {
    const wrong = await checkButtons(session, this.header.buttons ?? [], playedLines(this.script));
    if (wrong && session === this.session) this.fail(wrong);
  }

  /** Shows an error in the figure and reports it to the embedding page. */
  fail(why: string, line?: number): void {
    const text = (!this.frame && line === undefined && policyViolation()) || why;
    this.trouble = text;
    notifyEmbedder({ partita: "error", text, line });
  }

  protected override draw(frame: Frame): void {
    const first = !this.frame;
    this.frame = frame;
    if (this.textThrottle.due(first || !this.seen)) {
      this.requestUpdate();
      this.performUpdate();
    }
    this.stage.draw(frame);
    if (!first) return;
    document.querySelector("img.first-picture")?.remove();
    void this.reportWrongButton(this.session!);
    if (this.early !== null) void this.act(buttonsOf(frame, [this.early])[0]!.line);
    this.early = null;
    this.pauseIfHidden();
  }

  /** Stops the figure while it is out of view, to save resources. */
  private handleVisibility({ intersectionRatio }: IntersectionObserverEntry): void {
    const seen = intersectionRatio >= (this.seen ? 0.01 : seenFrom);
    if (this.seen === seen) return;
    this.seen = seen;
    this.pauseIfHidden();
  }

  private pauseIfHidden(): void {
    this.source?.setClockStopped(!this.seen);
    this.session?.setResting(!this.seen);
  }

  /** Waits until the elements below the stage have their height. A figure out of sight gets no animation frames. */
  private arranged = (): unknown => setTimeout(this.measure);

  /** Reports the figure's preferred height to the embedding page. The first report also signals "ready". */
  private measure = (): void => {
    const height = Math.ceil(this.stage.liked + this.clientHeight - this.stage.clientHeight);
    if (height === this.height) return;
    const first = this.height === 0;
    this.height = height;
    notifyHeight(height);
    if (!first) return;
    notifyEmbedder({ partita: "ready", height });
    this.dispatchEvent(new CustomEvent("partita-ready", { bubbles: true })); // for scripts in the same page
  };

  private async run(line: string): Promise<PartitaResult> {
    await this.opened;
    const results = await this.session!.run(line);
    const wrong = results.find((r) => r.failed);
    return { failed: wrong !== undefined, text: wrong?.text ?? results.map((r) => r.text).join("\n") };
  }

  /** Runs a line for the embedding page. A line that fails may need the console, so the full engine tries it too. */
  private async runAnyLine(line: string): Promise<PartitaResult> {
    const result = await this.run(line);
    if (!result.failed || this.full) return result;
    const hasEngine = await findParts(true).then(
      ({ wasm }) => typeof wasm !== "string",
      () => false,
    );
    if (!hasEngine) return result;
    this.full = true;
    await (this.opened = this.begin((await this.run("show script")).text));
    return this.run(line);
  }

  /** Runs a button's script line and notifies the embedding page. */
  private act = async (line: string): Promise<void> => {
    this.chosen = null;
    const wasPaused = this.frame?.paused;
    const { failed, text } = await this.run(line);
    this.trouble = failed ? text : "";
    if (failed) return;
    notifyEmbedder({ partita: "asked", line });
    if (wasPaused && line !== "step") await this.run("play"); // without time, most lines show no effect
  };

  /**
   * Returns the goals. The attribute reached="1 3" marks goals that were reached on an earlier visit, numbered
   * from 1.
   */
  private goals({ goals }: Frame): Goal[] {
    const before = this.getAttribute("reached")?.split(" ") ?? [];
    return goals.map((goal, i) =>
      goal.reached < 0 && before.includes(String(i + 1)) ? { ...goal, reached: 0, missing: "" } : goal,
    );
  }

  /** For each goal, whether it is reached. A learning platform uses this as the score. */
  get marks(): boolean[] {
    return this.frame ? this.goals(this.frame).map((goal) => goal.reached >= 0) : [];
  }

  private reach = (event: CustomEvent<Reached>): void => notifyEmbedder({ partita: "goal", ...event.detail });

  /** Handles a click on a consumer: offers its actions, or withdraws them on a second click. */
  private pick = ({ detail }: CustomEvent<Thing>): void => {
    const member = choosable(this.frame, detail);
    if (member && !showsTransport) return void this.act(choices(member)[0]!.line);
    this.chosen = member && member !== choosable(this.frame, this.chosen) ? detail : null;
  };

  private async handleMessage(message: ToFigure): Promise<void> {
    if (message.partita === "look") {
      this.printsDark = message.prints ?? false;
      return applyLook(message);
    }
    if (message.partita === "picture") return this.followPicture(message.since);
    await this.opened;
    const { id } = message;
    if (message.partita === "run")
      notifyEmbedder({ partita: "answer", id, answer: await this.runAnyLine(message.line) });
    else if (message.partita === "state")
      notifyEmbedder({ partita: "answer", id, answer: stateOf(await this.session!.look()) });
    else if (message.partita === "reset") {
      await this.play(this.script);
      notifyEmbedder({ partita: "answer", id, answer: { failed: this.trouble !== "", text: this.trouble } });
    }
  }

  private toggle = (): void => void this.run((this.frame?.paused ?? startsByClick) ? "play" : "pause");

  private step = async (): Promise<void> => {
    if (!this.frame?.paused) await this.run("pause");
    await this.run("step");
  };

  /** Updates the playground link, so that it opens the run in its current state. */
  private updatePlaygroundLink = async (event: Event): Promise<void> => {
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
    const newsText =
      trouble ||
      frame?.stage.title ||
      news?.text ||
      (frame?.topics.length ? (frame.groups.length > 0 ? app.welcome : words.arrive) : nothing);
    const goalsElement = frame?.goals.length
      ? html`<partita-goals .goals=${this.goals(frame)} @partita-goal=${this.reach}
        @partita-solved=${() => notifyEmbedder({ partita: "solved", goals: frame.goals.length })}></partita-goals>`
      : nothing;
    return html`${frame && this.header.title ? html`<p class="title">${this.header.title}</p>` : nothing}
      <partita-stage .view=${this.header.view || "auto"} .selected=${this.chosen} .run=${showsTransport ? this.act : null}
        @pick=${this.pick} @arranged=${this.arranged} @toggle-play=${this.toggle}></partita-stage>
      <p class="news ${bad ? "grave" : ""}" role="status">${newsText}</p>
      ${goalsElement}
      ${showsTransport ? this.row(frame) : nothing}`;
  }

  /**
   * Returns the action buttons. A clicked consumer's buttons have priority, then the author's buttons, then the
   * defaults for the current state.
   */
  private offers(frame: Frame): Action[] {
    const member = choosable(frame, this.chosen);
    if (member) return choices(member);
    return this.header.buttons ? buttonsOf(frame, this.header.buttons) : actionsFor(frame);
  }

  private row(frame: Frame | null): TemplateResult {
    const paused = frame?.paused ?? startsByClick;
    const named = this.header.buttons !== null;
    const press = (action: Action): void => {
      if (frame) void this.act(named ? action.line : lineNow(this.frame, action));
      else this.early = action.line;
    };
    const actions = frame ? this.offers(frame) : this.trouble ? [] : earlyButtons(this.header.buttons ?? []);
    const editable = !choosable(frame, this.chosen) && this.renderButtons?.(actions, press);
    const actionButtons =
      editable ||
      actions.map(
        (a) =>
          html`<button type="button" class="act" title=${a.line} @click=${(e: MouseEvent) => e.detail < 2 && press(a)}>${a.label}</button>`,
      );
    const playgroundLink = this.playground
      ? html`<a href="${this.playground}${location.hash}" target="_blank" rel="noopener" @pointerenter=${this.updatePlaygroundLink}
        @focus=${this.updatePlaygroundLink}><span class=${named ? "unseen" : ""}>${words.open}</span> ${panelIcons.out()}</a>`
      : nothing;
    return html`<div class="row ${choosable(frame, this.chosen) ? "asks" : named ? "named" : ""}">
      <button type="button" aria-label=${paused ? words.play : words.pause} @click=${this.toggle}>${paused ? icons.play() : icons.pause()}</button>
      ${named ? nothing : html`<button type="button" aria-label=${words.on} @click=${this.step}>${icons.on()}</button>`}
      <button type="button" class="again" aria-label=${words.again} title=${words.again} @click=${this.startAgain}>↺</button>
      ${actionButtons}
      ${playgroundLink}
    </div>`;
  }
}
