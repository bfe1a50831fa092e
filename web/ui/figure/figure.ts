import { html, nothing, type TemplateResult } from "lit";
import { customElement, state } from "lit/decorators.js";
import { type Action, actionsFor, lineNow } from "../app/actions.ts";
import type { Reached } from "../app/goals.ts";
import type { ToFigure } from "../embed/messages.ts";
import { sheetOf } from "../embed/sheet.ts";
import type { PartitaResult } from "../embed/types.d.ts";
import { words } from "../lang/figure.ts";
import { busy } from "../source/busy.ts";
import { StageHost } from "../stage/stage-host.ts";
import "../app/goals.ts";
import { icons } from "../common/icons.ts";
import { panelIcons } from "../common/panel-icons.ts";
import { type Header, hasSteps, headerOf } from "../common/script-header.ts";
import { type PartitaPlayer, playsByItself } from "../player/player.ts";
import { hasEnded, storyPlayer } from "../player/story.ts";
import { fragmentOf, scriptOf } from "../run/share-link.ts";
import { usualMs } from "../shared/constants.ts";
import { EngineSource } from "../source/engine-source.ts";
import type { Frame, Goal } from "../source/frame.ts";
import type { Head } from "../source/messages.ts";
import { type Answer, Session } from "../source/session.ts";
import { fileSize } from "../stage/figure-height.ts";
import type { Thing } from "../stage/item.ts";
import { buttonsOf, checkButtons, earlyButtons } from "./buttons.ts";
import { choices, choosable, withLine } from "./consumer-actions.ts";
import { policyViolation } from "./csp-violation.ts";
import { alone, listen, notifyEmbedder, notifyHeight, stateOf } from "./embed-messaging.ts";
import { handInButton } from "./hand-in.ts";
import { findParts } from "./load-engine.ts";
import { forwardPageKeys, makeSingleTabStop } from "./scroll-and-focus.ts";
import { renderSentence } from "./sentence.ts";
import { stillsOf } from "./stills.ts";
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

/** Reports whether a frame has steps that the reader has not seen to their end. */
const isTelling = (frame: Frame | null): boolean => !!frame?.story.captions.length && !hasEnded(frame);

/** Reports whether a figure is a task. The student then has only its author's buttons, and no way to other pages. */
const isTask = (frame: Frame | null): boolean => !!frame?.goals.length;

/** What the editor does in place of the figure. Such a figure also has the layout of its saved file. */
interface Editing {
  renderButtons(actions: Action[], press: (action: Action) => void): TemplateResult;
  pick(thing: Thing): void;
  act(line: string): Promise<string>;
  see(frame: Frame): void;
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
  @state() editing: Editing | null = null;
  @state() private early: string | null = null; // the author's button that was pressed before the engine ran
  private full = !wantsSmallEngine(); // true if the figure runs the full engine
  private head: Head | undefined; // of the picture that the reader sees until the engine runs
  private source: EngineSource | null = null;
  private script = "";
  private header: Header = headerOf("");
  private seen = false; // true if enough of the figure is visible to run it
  private height = 0; // the height last reported to the embedding page
  private liked = 0; // the greatest height that the stage has liked in this run
  private isHeld = false; // true while the old picture stays, because the new run is not at its place yet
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
    forwardPageKeys(makeSingleTabStop(this, end), this.turnsStep);
    this.addEventListener("keydown", (event) => event.target === this && this.player?.handleKey(event));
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

  private get player(): PartitaPlayer | null {
    return this.querySelector("partita-player");
  }

  /** Reports whether a key goes to another step. At the first and the last step, the key turns the host's slide. */
  private turnsStep = ({ key, target }: KeyboardEvent): boolean => {
    const { frame, player } = this;
    if (!frame || !player || (target !== this && !player.contains(target as Node))) return false;
    return /Right|PageDown/.test(key) ? isTelling(frame) : /Left|PageUp/.test(key) && frame.story.step > 1;
  };

  /** Starts the script from the URL fragment or, without a fragment, from the script attribute. */
  private async open(): Promise<void> {
    try {
      // A figure that was exported as a single file has its script in the attribute.
      const script = (await busy(scriptOf(location.hash))) ?? this.getAttribute("script");
      if (!script?.trim()) throw new Error(words.noScript);
      this.script = script;
      // A teacher opens one link after another.
      addEventListener("hashchange", () => /^#(run|script)/.test(location.hash) && location.reload());
      await this.begin();
      if (this.session?.frame?.story.captions.some(Boolean)) void this.prepareSheet();
    } catch (error) {
      this.fail(error instanceof Error ? error.message : String(error));
    }
  }

  /** Draws the stills that a printout shows in place of the figure. A browser does not wait for them when it prints. */
  private async prepareSheet(): Promise<void> {
    const { title, view } = this.header;
    const stills = await stillsOf(this.script, view, await findParts(this.full));
    if (stills.length < 2) return;
    if (alone) this.after(sheetOf(title, stills));
    else notifyEmbedder({ partita: "stills", title, stills });
  }

  /** Replaces the figure's script. It resolves when the new script has started, and the given lines have run. */
  play(script: string, lines = ""): Promise<void> {
    return (this.opened = this.opened.then(async () => {
      this.script = script;
      this.isHeld = lines !== "";
      await this.begin().catch((error: Error) => this.fail(error.message));
      if (lines) await this.session?.run(lines);
      if (lines && this.session?.state.kind === "open") await this.session.look();
      this.isHeld = false;
    }));
  }

  /** Runs lines after the latest script has started, and resolves with their first frame. */
  async show(lines: string): Promise<void> {
    await this.run(lines);
    if (this.session?.state.kind === "open") await this.session.look();
  }

  /** Sends a read-only question to the figure's room (engine/room/query.go). */
  async ask(question: string): Promise<Answer> {
    await this.updateComplete; // the figure opens when it is connected
    await this.opened;
    return this.session?.ask(question) ?? { failed: true, text: this.trouble };
  }

  /** Lets the run go on from a picture that has moved since the given time, in Unix ms. */
  private followPicture(since: number): void {
    this.classList.add("covered");
    if (!this.session && !startsByClick && !matchMedia("(prefers-reduced-motion: reduce)").matches)
      this.head = { since, maxMs: usualMs };
  }

  /** The figure's script, with a pause if the reader must start it. Steps then show their first picture. */
  private get opening(): string {
    const waits = startsByClick || (hasSteps(this.script) && !playsByItself());
    return waits ? `${this.script}\npause` : this.script;
  }

  /** Starts the figure's script, or another script that has the same header. */
  private async begin(script = this.opening): Promise<void> {
    const { title, buttons, view } = headerOf(this.script);
    this.header = { title, buttons: namedButtons ?? buttons, view };
    this.requestUpdate();
    const parts = await busy(findParts(this.full));
    this.session?.close();
    if (!this.editing) this.frame = null;
    this.liked = 0;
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
    const wrong = await checkButtons(
      session,
      this.header.buttons ?? [],
      hasSteps(this.script) ? this.script : "",
    );
    if (wrong && session === this.session) this.fail(wrong);
  }

  /** Shows an error in the figure and reports it to the embedding page. */
  fail(why: string, line?: number): void {
    const text = (!this.frame && line === undefined && policyViolation()) || why;
    this.trouble = text;
    notifyEmbedder({ partita: "error", text, line });
  }

  protected override draw(frame: Frame): void {
    if (this.isHeld) return;
    const first = !this.frame;
    this.frame = frame;
    this.liked = Math.max(this.liked, frame.stage.liked);
    if (this.editing) this.stage.size = fileSize(this.clientWidth, this.liked);
    this.editing?.see(frame);
    if (this.textThrottle.due(first || !this.seen)) {
      this.requestUpdate();
      this.performUpdate();
    }
    this.stage.draw(frame);
    if (!first) return;
    document.querySelector("img.first-picture")?.remove();
    void this.reportWrongButton(this.session!);
    if (this.early !== null && !isTelling(frame)) void this.act(buttonsOf(frame, [this.early])[0]!.line);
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
    this.editing?.pick(detail);
    if (this.editing || isTelling(this.frame) || isTask(this.frame)) return;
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

  private toggle = (): void => {
    if (this.player) this.player.toggle();
    else void this.run((this.frame?.paused ?? startsByClick) ? "play" : "pause");
  };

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
    const goalsElement = frame?.goals.length
      ? html`<partita-goals .goals=${this.goals(frame)} @partita-goal=${this.reach}
        @partita-solved=${() => notifyEmbedder({ partita: "solved", goals: frame.goals.length })}></partita-goals>`
      : nothing;
    return html`${frame && this.header.title ? html`<p class="title">${this.header.title}</p>` : nothing}
      ${renderSentence(frame, frame ? this.trouble : withLine(this.trouble, this.script), choosable(frame, this.chosen))}
      <partita-stage .view=${this.header.view || "auto"} .selected=${this.chosen} .run=${showsTransport && !isTelling(frame) && !isTask(frame) && !this.editing ? this.act : null}
        .act=${this.editing?.act ?? null}
        @pick=${this.pick} @arranged=${this.arranged} @toggle-play=${this.toggle}></partita-stage>
      ${goalsElement}
      ${showsTransport ? this.row(frame) : nothing}`;
  }

  /**
   * Returns the action buttons. A clicked consumer's buttons have priority, then the author's buttons, then the
   * defaults for the current state. A figure with steps or goals has no defaults, because its author leads the reader.
   */
  private offers(frame: Frame): Action[] {
    const member = choosable(frame, this.chosen);
    if (member) return choices(member);
    if (this.header.buttons) return buttonsOf(frame, this.header.buttons);
    return frame.story.captions.length > 0 || isTask(frame) ? [] : actionsFor(frame);
  }

  private row(frame: Frame | null): TemplateResult {
    const paused = frame?.paused ?? startsByClick;
    const named = this.header.buttons !== null || hasSteps(this.script) || isTask(frame);
    const waits = frame ? isTelling(frame) : hasSteps(this.script);
    const press = (action: Action): void => {
      if (frame) void this.act(named ? action.line : lineNow(this.frame, action));
      else this.early = action.line;
    };
    const actions = frame ? this.offers(frame) : this.trouble ? [] : earlyButtons(this.header.buttons ?? []);
    const editable = !choosable(frame, this.chosen) && this.editing?.renderButtons(actions, press);
    const actionButtons =
      editable ||
      actions.map(
        (a) =>
          html`<button type="button" class="act" ?disabled=${waits} title=${waits ? words.afterSteps : a.line} @click=${(e: MouseEvent) => e.detail < 2 && press(a)}>${a.label}</button>`,
      );
    const playgroundLink = this.playground
      ? html`<a href="${this.playground}${location.hash}" target="_blank" rel="noopener" @pointerenter=${this.updatePlaygroundLink}
        @focus=${this.updatePlaygroundLink}><span class=${named ? "unseen" : ""}>${words.open}</span> ${panelIcons.out()}</a>`
      : nothing;
    const transport = (frame ? frame.story.captions.length > 0 : hasSteps(this.script))
      ? frame && storyPlayer(frame, (lines) => this.run(lines))
      : html`<button type="button" aria-label=${paused ? words.play : words.pause} @click=${this.toggle}>${paused ? icons.play() : icons.pause()}</button>
      ${named ? nothing : html`<button type="button" aria-label=${words.on} @click=${this.step}>${icons.on()}</button>`}
      <button type="button" class="again" aria-label=${words.again} title=${words.again} @click=${this.startAgain}>↺</button>`;
    return html`<div class="row ${choosable(frame, this.chosen) ? "asks" : named ? "named" : ""}">
      ${transport}
      ${actionButtons}
      ${isTask(frame) ? (actions.length > 0 && !waits ? handInButton(() => this.session!, this.header) : nothing) : playgroundLink}
    </div>`;
  }
}
