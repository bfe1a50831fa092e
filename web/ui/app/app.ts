import { html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import { safely } from "../common/error-boundary.ts";
import { Commands } from "../console/commands.ts";
import type { DrawerName } from "../drawers/drawers.ts";
import type { FormName } from "../drawers/form-lines.ts";
import type { GroupPage } from "../group/group-page.ts";
import type { Helps } from "../helps/what-helps.ts";
import { firstFrame, headStart, movingPicture } from "../page/first-picture.ts";
import type { storyPlayer } from "../player/story.ts";
import type { PartitaCompare } from "../run/compare.ts";
import { Runs } from "../run/runs.ts";
import type { Wrong } from "../run/share-link.ts";
import { Standing } from "../shared/constants.ts";
import { busy } from "../source/busy.ts";
import { EngineSource } from "../source/engine-source.ts";
import { type Action, ActionKind, type Frame, type Note } from "../source/frame.ts";
import { Session } from "../source/session.ts";
import type { Source } from "../source/source.ts";
import type { Thing } from "../stage/item.ts";
import type { PartitaStage } from "../stage/stage.ts";
import { StageHost } from "../stage/stage-host.ts";
import { type ViewName, viewSwitch, views } from "../stage/view-switch.ts";
import type { actions } from "./actions.ts";
import { Banner } from "./error-banner.ts";
import { fitHeadline } from "./fit-headline.ts";
import { goals } from "./goals-loader.ts";
import { type HelpsOffer, headline } from "./headline.ts";
import { Opened } from "./open-panels.ts";
import type { ofRoom } from "./room-bar.ts";
import { drawRunBar } from "./run-bar.ts";
import { StartMarks } from "./startup-marks.ts";
import type { Tour } from "./tour.ts";
import "./playback-controls.ts";

const notesKept = 300;
const noNotes: Note[] = [];

/** Gap between a drawer and the stage content next to it, in px. */
const besideDrawer = 14;
/** The least width of a picture beside a drawer, in px. A narrower picture stays below the drawer. */
const minBesideDrawer = 400;

/**
 * The main element of the playground, the live room and lessons. It shows the headline, the stage, the action row
 * and the clock. Everything else is in drawers. The server renders a picture into the element, which stays
 * until the first frame is drawn.
 */
@customElement("partita-app")
export class PartitaApp extends StageHost {
  @property() mode: "playground" | "room" | "lesson" = "playground";
  @property() room = "main";
  /** The name of the real cluster that the room is in; empty for a simulated cluster. */
  @property() cluster = "";
  /** The view of the stage. A lesson without one lets the cluster decide. */
  @property() view: ViewName | "" = "";
  /** The caption of the picture before a lesson's steps. If it is set, the page has no controls but the player. */
  @property() scene: string | null = null;
  /** What such a lesson shows below the picture. */
  @property({ attribute: false }) results: unknown = nothing;
  /** Renders the action row below the stage. The row is empty until the page sets this property. */
  @property({ attribute: false }) actions: typeof actions | null = null;
  /** Renders the part of the top bar that only a live room has. */
  @property({ attribute: false }) ofRoom: typeof ofRoom | null = null;

  /** If true, the console cannot be closed. A night sets this property, because the user has no other tool. */
  @property({ attribute: false }) keepsConsole = false;

  /** A lesson sets the next two fields: the text of its task, and the function that opens its settings. */
  aim = "";
  settings = (): unknown => this.opened.show("settings");
  @state() notes: Note[] = [];
  @state() private drawn = false;
  @state() private spot = ""; // describes the keyboard focus on the stage, for screen readers
  @state() standing: number = Standing.owner;
  @state() private group: GroupPage | null = null; // null until the page needs it
  @state() private storyPlayer: typeof storyPlayer | null = null; // null until a run has steps
  helps: Helps | null = null; // the view "What helps?"; null until the view first opens
  private loading: Promise<void> | null = null; // the buttons of a live room
  private version = 0;
  private hadTerminals = false;
  private start = new StartMarks();
  private runs = new Runs(this);
  private banner = new Banner(this, this.runs);
  private opened = new Opened(this);
  private tour: Tour | null = null; // guides a new visitor through the first minute
  private first: Element[] = []; // the server-rendered picture, removed at the first frame
  private placeholder: Element | null = null; // its stage, which stays until the room has laid out a picture
  readonly commands = new Commands(
    (lines) => this.session!.run(lines),
    (question) => this.session!.ask(question),
    (line) => this.session!.read(line),
  );

  /** Whether the user has limited rights. A participant can only watch, join as a consumer and send records. */
  get guest(): boolean {
    return this.standing === Standing.participant;
  }

  /** Whether the room is in a real cluster. It then has only the Topic view, and runs no script lines. */
  get watching(): boolean {
    return this.cluster !== "";
  }

  get live(): boolean {
    return this.mode === "room";
  }

  /** Whether the element is part of a lesson. */
  get taught(): boolean {
    return this.mode === "lesson";
  }

  protected override createRenderRoot(): HTMLElement {
    this.first = [...this.children];
    return this;
  }

  /** Shows a view of the stage. The address keeps the choice, unless the page began with it. */
  showView = (view: ViewName, keeps = !this.taught): void => {
    this.view = view;
    if (keeps) history.replaceState(history.state, "", `?view=${view}${location.hash}`);
  };

  private async loadGroupPage(): Promise<void> {
    const { GroupPage } = await busy(import("../group/group-page.ts"));
    this.group ??= new GroupPage(this);
    if (this.drawn) void this.group.follow();
  }

  /** The buttons that choose the view. */
  get views(): TemplateResult {
    if (this.watching) return html``;
    return viewSwitch(this.view || (this.stage?.layout?.view ?? ""), this.showView);
  }

  private followHash = (): unknown => this.group?.followHash();

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener("unhandledrejection", this.banner.handleFailedImport);
    addEventListener("keydown", this.escape);
    const own = !this.live && !this.taught && !this.hasAttribute("tour"); // the run is saved and can be replaced
    // The user can open another link in the same tab. A link must not replace the cluster of a lesson or a night.
    if (own || this.live) addEventListener("hashchange", this.live ? this.followHash : this.openShared);
    const asked = views.find((view) => view === new URLSearchParams(location.search).get("view"));
    if (!this.taught) this.showView((!this.watching && asked) || "topic", false);
    if (this.live) this.loading = this.loadGroupPage();
    this.commands.onwhy = (question) => void this.opened.ask(question, false, false);
    this.commands.onchange = () => {
      this.version++;
      this.helps?.noteLines();
      this.requestUpdate();
    };
    if (own) this.commands.ondone = this.runs.saveRun;
    if (own && location.hash.length > 1) void this.openShared();
    else if (own) void this.openOwn();
    else this.open();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener("unhandledrejection", this.banner.handleFailedImport);
    removeEventListener("keydown", this.escape);
    this.group?.close();
    removeEventListener("hashchange", this.live ? this.followHash : this.openShared);
    this.session?.close();
    this.session = null;
  }

  /** Plays the simulation run that is encoded in the URL hash. Plays the default run if the hash has no valid run. */
  private openShared = async (): Promise<void> => {
    if (/^#(run|script)/.test(location.hash)) await busy(this.runs.open(location.hash));
    if (!this.session) this.open();
  };

  /** Resumes the saved simulation run after a page reload. On a later visit, the page only offers to resume it. */
  private async openOwn(): Promise<void> {
    this.runs.find();
    if (!(await this.runs.restoreAfterReload())) this.open();
  }

  /** Starts the source of frames: a WebSocket for a live room, otherwise the engine in the browser. */
  private open(): void {
    const toured = this.getAttribute("tour");
    if (this.live)
      void busy(Promise.all([import("../source/socket-source.ts"), this.loading])).then(
        ([{ SocketSource }]) => this.begin(() => new SocketSource(this.room)),
      );
    else if (toured)
      void busy(import("./tour.ts")).then(({ Tour }) =>
        this.begin(() => new EngineSource(toured, headStart(this)), new Tour(this)),
      );
    else
      this.begin(
        () => new EngineSource(this.getAttribute("script") ?? "", this.taught ? undefined : headStart(this)),
      );
  }

  private begin(source: () => Source, tour: Tour | null = null): void {
    if (!this.isConnected) return; // the element was removed while loading
    try {
      const isOtherRun = this.hasAttribute("script") && !this.taught;
      this.follow(new Session(source(), isOtherRun ? null : firstFrame(this.getAttribute("frame"))), tour);
    } catch (error) {
      this.banner.setLinkState({
        kind: "failed",
        why: error instanceof Error ? error.message : String(error),
      });
    }
  }

  /** Closes the current session and displays the given session instead. */
  follow(session: Session, tour: Tour | null = null): void {
    this.tour = tour;
    this.session?.close();
    this.attach(session);
    this.helps = null;
    this.hadTerminals = false;
    this.notes = [];
    this.opened.selected = null;
    this.banner.setLinkState(session.state);
    session.onstate = (link) => this.banner.setLinkState(link);
    session.onstanding = (standing) => {
      this.standing = standing;
      if (this.live) void this.followHash();
    };
    session.onerror = (text) => this.warn(text);
    session.onnotes = (news) => this.appendNotes(news);
    session.onbeside = (frame) => this.querySelector<PartitaCompare>("partita-compare")?.draw?.(frame);
  }

  /** Shows an error in the banner until the user closes it. */
  warn(trouble: string, wrong: Wrong | null = null): void {
    this.banner.show(trouble, wrong);
  }

  private appendNotes(news: Note[]): void {
    const old = this.notes.filter((note) => note.seq < news[0]!.seq); // the user can have gone back in time
    this.notes = [...old, ...news].slice(-notesKept);
  }

  protected override draw(frame: Frame): void {
    if (this.group?.isHeld) return;
    this.frame = frame;
    this.helps?.noteFrame(frame);
    if (!this.drawn) {
      this.drawn = true;
      this.textThrottle.due(true);
      this.placeholder = this.querySelector(".first-picture");
      const moving = movingPicture(this);
      const moment = moving?.getCurrentTime() ?? 0;
      for (const old of this.first.splice(0)) old.remove();
      this.performUpdate(); // render now, so that the page replaces the static one without a gap
      moving?.setCurrentTime(moment); // some browsers restart an element that has moved in the document
      this.stage.measure();
      if (!this.tour) this.opened.restore();
    }
    if (frame.terminals.length > 0 && !this.hadTerminals && !this.guest) this.hearAnswer(); // as in a shared link
    this.hadTerminals ||= frame.terminals.length > 0;
    if (frame.stage.width && this.placeholder) {
      this.placeholder = null;
      this.requestUpdate();
      this.performUpdate();
    }
    // Render together with the stage's texts, so that the headline and the cards show the numbers of one frame.
    const stageWrote = this.stage.draw(frame);
    if (frame.stage.title) this.loading ??= this.loadGroupPage();
    void this.group?.follow();
    this.start.note(frame);
    if (this.textThrottle.due(stageWrote)) {
      this.requestUpdate();
      if (this.taught) this.dispatchEvent(new CustomEvent("frame", { detail: frame }));
    }
  }

  /**
   * Opens a drawer; "" closes it. If `owner` is set (such as "consumer c1"), opens that owner's settings instead,
   * at the setting called `name`.
   */
  show = (drawer: DrawerName | "", owner = "", name = ""): Promise<void> =>
    owner ? this.opened.settingOf({ owner, name }) : this.opened.show(drawer, false);

  /** Opens the console to show a script line's output, or closes the console. The focus does not move. */
  hearAnswer = (open = true): unknown => this.opened.console === open || this.opened.turnConsole(false);

  /** Replaces the current run with the given script. */
  replay = async (script: string): Promise<void> => {
    const wrong = await this.runs.play(script);
    if (wrong) throw new Error(wrong.why);
  };

  /** Loads the view "What helps?", and returns it. */
  async loadHelps(): Promise<Helps> {
    const { Helps } = await busy(import("../helps/what-helps.ts"));
    return (this.helps ??= new Helps(this));
  }

  /** Returns the headline's part of "What helps?". A lesson opens the view itself, after its task is solved. */
  private offerHelps(frame: Frame | null): HelpsOffer {
    const toggle = async (): Promise<void> => (await this.loadHelps()).toggle();
    return {
      ...(frame && this.helps?.headline(frame)),
      view: this.stage?.layout?.view ?? "",
      showView: this.showView,
      kept: this.opened.keepsHelps,
      toggle: this.watching || (this.taught && !this.helps?.isOpen) ? null : toggle,
    };
  }

  private act = (line: string): Promise<string> => this.commands.run(line);

  /** Runs a button's script line, and shows any error in the banner. */
  run = async (line: string): Promise<void> => this.warn(await this.commands.run(line));

  /** Returns the equivalent of a script line for Kafka's own tools or clients, or "" if it has none. */
  private same = async (line: string): Promise<string> => {
    const answer = await this.session!.ask(`same ${line}`);
    return answer.failed ? "" : answer.text;
  };

  private escape = (event: KeyboardEvent): void => {
    if (
      event.key !== "Escape" ||
      event.defaultPrevented ||
      document.querySelector("dialog[open], :popover-open")
    )
      return;
    if (this.helps?.isOpen) this.helps.close();
    else if (!this.opened.escape(event)) this.group?.escape();
  };

  protected override willUpdate(): void {
    if (this.frame) this.tour?.update(this.frame);
    if (this.frame?.logs.length === 0) this.showTopic(""); // the chosen topic was deleted
    this.classList.toggle("live", this.live);
    this.classList.toggle("by-group", this.hasGroupBar);
  }

  protected override updated(): void {
    const drawer = this.querySelector<HTMLElement>(".stages > .drawer:not(.beside, .over)");
    if (this.drawn) {
      const { stage } = this;
      const covered = drawer ? drawer.offsetWidth + besideDrawer - stage.offsetLeft : 0;
      const isBelow = !drawer || stage.clientWidth - covered < minBesideDrawer; // measuring forces a layout
      stage.style.setProperty("--covered", `${isBelow ? 0 : covered}px`);
    }
    fitHeadline(this.querySelector(".headline"));
    if (this.scene !== null || this.hasAttribute("tour")) return;
    drawRunBar({
      live: this.live,
      ofRoom: this.ofRoom,
      taught: this.taught,
      room: this.room,
      cluster: this.cluster,
      frame: this.frame,
      standing: this.standing,
      showGroup: this.hasGroupBar ? null : () => this.showView("topic"),
      console: this.opened.console,
      turnConsole: this.opened.turnConsole,
      share: this.runs.share,
      menu: this.menu,
      settings: () => void this.settings(),
    });
  }

  private menu = (): Promise<() => TemplateResult> => this.runs.menu((name) => void this.opened.show(name));

  /** Opens the form that adds a thing. */
  form = (name: FormName): void => void this.opened.form(name);

  /** Opens the details of an object, or closes them. */
  pick = (thing: Thing | null): void => this.opened.pickIn(false)(thing);

  /** Opens the answer to a "why" question. */
  ask = (question: string): void => void this.opened.ask(question);

  /** Renders the comparison run next to this run, if a comparison is active. */
  private beside(frame: Frame | null): TemplateResult | typeof nothing {
    if (!frame?.compared) return nothing;
    if (!customElements.get("partita-compare")) void this.loadComparison();
    return html`<partita-compare .frame=${frame} .end=${this.runs.endCompare}
      .pick=${this.opened.pickIn(true)} .selected=${this.opened.selectionIn(true)} .act=${this.act} .same=${this.same}
      @say=${this.say} @toggle-play=${this.toggle}></partita-compare>`;
  }

  /** Renders the player while the run follows its steps. */
  private player(frame: Frame | null): TemplateResult | undefined {
    if (!frame?.story.captions.length || frame.story.left) return;
    if (!this.storyPlayer)
      void busy(import("../player/story.ts")).then((m) => (this.storyPlayer = m.storyPlayer));
    return this.storyPlayer?.(frame, (lines) => this.commands.quietly(lines));
  }

  private async loadComparison(): Promise<void> {
    await busy(import("../run/compare.ts"));
    this.session?.refresh();
  }

  private showTopic = (topic: string): void => {
    if (!this.session || this.session.topic === topic) return;
    this.session.topic = topic;
    this.session.refresh();
  };

  private say = (event: CustomEvent<string>): void => void (this.spot = event.detail);
  private toggle = (): unknown => !this.live && this.commands.run(this.frame?.paused ? "play" : "pause");

  /** Renders the area below the stage: the console and the action row. */
  private below(frame: Frame | null): TemplateResult | typeof nothing {
    if (this.tour) return this.tour.controls();
    if (this.watching) return nothing;
    const { commands, version } = this;
    // A night has one terminal, in which no program keeps running.
    const console = !(this.opened.console || this.keepsConsole)
      ? null
      : this.keepsConsole
        ? html`<partita-console .commands=${commands} .entries=${commands.entries} .version=${version}
          .topic=${frame?.topics[0]?.name}></partita-console>`
        : html`<partita-terminals .commands=${commands} .version=${version} .frame=${frame} .guest=${this.guest} .follows=${this.scene !== null}
          .showTopic=${this.showTopic} @close=${this.opened.turnConsole}></partita-terminals>`;
    if (this.scene !== null) return html`${this.results}${console}`;
    if (this.hasGroupBar) return console ?? nothing;
    if (console && this.taught) return console;
    return html`${this.actions?.(this, (line) => void this.run(line)) ?? html`<section class="actions"></section>`}${console}`;
  }

  /** Whether the buttons for rebalances replace the action row. A lesson keeps the buttons that its task needs. */
  private get hasGroupBar(): boolean {
    const isAboutGroup = this.live ? this.view === "topic" : Boolean(this.frame?.stage.rebalance);
    return this.group !== null && !this.taught && isAboutGroup;
  }

  private answer = ({ kind, value }: Action): unknown =>
    kind === ActionKind.share
      ? this.group?.share(value)
      : kind === ActionKind.save
        ? this.runs.savePicture()
        : this.ask(value);

  /** The least enlargement of the picture. On a projector, its smallest text has 18 px instead of 13. */
  private get zoom(): number {
    if (this.group?.isProjected) return 1.4;
    return this.tour && this.frame?.logs.length === 1 ? 1.2 : 1;
  }

  private picture(): TemplateResult {
    const { opened, group, hasGroupBar } = this;
    if (this.scene !== null) return html`<partita-stage .view=${this.view || "auto"} still></partita-stage>`;
    return html`<partita-stage .view=${this.tour?.scene || this.view || "auto"} .zoom=${this.zoom} .selected=${opened.selectionIn(false)}
      .run=${this.guest ? null : this.run} .act=${this.act} .same=${this.same} .ask=${this.answer}
      .showTopic=${this.showTopic} .aside=${this.taught ? this.views : nothing}
      .bar=${this.taught ? null : (stage: PartitaStage) => (hasGroupBar ? group!.bar(stage) : html``)}
      @pick=${(e: CustomEvent<Thing>) => this.pick(e.detail)} @say=${this.say} @toggle-play=${this.toggle}
      @refused=${(e: CustomEvent<string>) => this.warn(e.detail)} @arranged=${() => this.requestUpdate()}></partita-stage>`;
  }

  protected override render(): TemplateResult | typeof nothing {
    const { frame, live, opened, tour } = this;
    const banner = this.banner.content(frame);
    if (!this.drawn) return banner;
    const topLine =
      (this.scene === null
        ? null
        : html`<section class="headline"><div><p role="status">${frame?.story.step ? frame.story.caption : this.scene}</p></div></section>`) ??
      tour?.headline() ??
      (frame && !this.helps?.isOpen ? this.group?.headline(frame) : null) ??
      safely(() =>
        headline(
          frame,
          live,
          opened.askAboutHeadline,
          this.runs.before ? this.runs.goBack : null,
          this.offerHelps(frame),
        ),
      );
    return html`
      ${banner}
      ${topLine}
      ${this.helps?.render()}
      ${this.taught ? nothing : goals(frame)}
      <div class="stages ${frame?.compared && !this.hasGroupBar ? "two" : ""}">
        ${this.picture()}
        ${this.placeholder}
        ${this.hasGroupBar ? nothing : this.beside(frame)}
        ${safely(() => opened.content(frame))}
      </div>
      ${safely(() => this.below(frame))}
      ${this.group?.join()}
      ${keyed(
        this.session,
        this.scene !== null
          ? html`<div class="transport-place">${this.player(frame)}</div>`
          : html`<partita-transport .player=${this.player(frame)} .commands=${this.commands} .spot=${this.spot || (tour?.spoken ?? "")} .notes=${tour ? noNotes : this.notes}
        @undo=${() => this.run("undo")} .undoes=${!live && !this.taught} .live=${live} .paused=${frame?.paused ?? false} .speed=${frame?.speed ?? 1000} .time=${frame?.time ?? 0}></partita-transport>`,
      )}`;
  }
}
