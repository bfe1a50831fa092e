import { html, type LitElement, nothing, type TemplateResult } from "lit";
import type { Commands } from "../console/commands.ts";
import type { DrawerName } from "../drawers/drawers.ts";
import type { FormName } from "../drawers/form-lines.ts";
import type { PartitaForms } from "../drawers/forms.ts";
import type { Setting } from "../drawers/why-answer.ts";
import type { Helps } from "../helps/what-helps.ts";
import { saveDrawer, savedDrawer } from "../page/preferences.ts";
import { busy } from "../source/busy.ts";
import type { Frame, Note } from "../source/frame.ts";
import type { Session } from "../source/session.ts";
import type { Thing } from "../stage/item.ts";
import type { PartitaStage } from "../stage/stage.ts";

/** The parts of the page element that the class Opened uses. */
export interface OpenedPage extends LitElement {
  readonly live: boolean;
  readonly taught: boolean;
  readonly aim: string;
  readonly guest: boolean;
  readonly watching: boolean;
  readonly session: Session | null;
  readonly commands: Commands;
  readonly notes: Note[];
  readonly stage: PartitaStage;
  readonly helps: Helps | null;
  /** Runs a button's script line. */
  run(line: string): Promise<void>;
}

/** Tracks the panels that the user has opened around the stage: the console, and one drawer with its subject. */
export class Opened {
  console = false;
  selected: Thing | null = null;
  elsewhere = false; // the selection is in the comparison run
  /** True while "Why?" shows an answer that was asked for during a trouble. "What helps?" stays meanwhile. */
  keepsHelps = false;
  private resumes = false; // true if "Why?" has paused the clock
  private drawer: DrawerName | "" = "";
  private wanted: Pick<Setting, "owner" | "name"> | null = null; // the setting to show in the settings drawer
  private asked: string | Thing = ""; // the question or object that "Why?" explains
  private drawers: typeof import("../drawers/drawers.ts") | null = null; // loaded when the first drawer opens
  private opener: Element | null = null; // the element that had the focus when the drawer opened
  private wishes = 0; // counts open and close requests, to detect stale ones

  constructor(private page: OpenedPage) {}

  /**
   * Saves which panel is open, for the next visit. Lessons open their own panels and save nothing. The "about"
   * drawer is not saved, because it belongs to this run.
   */
  private saveOpenPanel(name: string): void {
    if (!this.page.taught) saveDrawer(name === "about" ? "" : name);
  }

  /** Reopens the panel that was open on the last visit. */
  restore(): void {
    if (this.page.taught) return;
    const kept = savedDrawer();
    if (kept === "console")
      void busy(import("../console/terminals.ts")).then(() => {
        this.console = true;
        this.page.requestUpdate();
      });
    else if (kept) void this.show(kept as DrawerName, false);
  }

  /** Opens the drawer with the forms, at one of them. */
  async form(name: FormName): Promise<void> {
    await this.show("add", false);
    await this.page.querySelector<PartitaForms>("partita-forms")?.show(name);
  }

  /** Opens a drawer and saves it for the next visit. An empty name closes the drawer. */
  async show(name: DrawerName | "", focus = true, wanted: Opened["wanted"] = null): Promise<void> {
    this.wanted = wanted;
    this.saveOpenPanel(name || (this.console ? "console" : ""));
    const wish = ++this.wishes;
    if (!name) return this.closeDrawer();
    if (name !== "about") this.releaseTrouble();
    this.page.helps?.close();
    this.drawers = await busy(import("../drawers/drawers.ts"));
    if (!this.drawers.drawerNames.includes(name)) return; // an older version of the page may have saved this name
    await busy(this.drawers.loadDrawer(name)); // define the drawer's elements before rendering them
    if (wish !== this.wishes) return; // the drawer was closed or replaced while loading
    if (this.oneAtATime) this.console = false;
    if (!this.page.querySelector(".drawer")?.contains(document.activeElement))
      this.opener = document.activeElement;
    this.drawer = name;
    if (name !== "about") {
      this.elsewhere = false;
      this.asked = "";
    }
    await this.drawn();
    if (focus) this.page.querySelector<HTMLElement>(".drawer header button")?.focus();
  }

  /**
   * Returns the object that the "about" drawer describes, or null if that object is not in the given simulation
   * run. `elsewhere` is true for the comparison run and false for the main run.
   */
  selectionIn(elsewhere: boolean): Thing | null {
    return this.drawer === "about" && this.elsewhere === elsewhere ? this.selected : null;
  }

  /**
   * Whether only one panel can be open at a time. This is so in a lesson on a narrow screen: all panels then share
   * one area below the stage, which covers the lesson text.
   */
  private get oneAtATime(): boolean {
    return this.page.taught && matchMedia("(max-width: 56.24rem)").matches;
  }

  /** Closes the drawer and returns the focus to the element that opened it. */
  private async closeDrawer(): Promise<void> {
    const { activeElement } = document;
    const within =
      activeElement === document.body || this.page.querySelector(".drawer")?.contains(activeElement);
    this.releaseTrouble();
    this.drawer = "";
    this.asked = "";
    this.selected = null;
    this.elsewhere = false;
    await this.drawn();
    if (within) (this.opener?.isConnected ? (this.opener as HTMLElement) : this.page.stage.picture)?.focus();
  }

  /** The stage that contains the selected object. */
  private get stage(): PartitaStage | null {
    const other = this.elsewhere
      ? this.page.querySelector<PartitaStage>("partita-compare partita-stage")
      : null;
    return other ?? this.page.stage;
  }

  private drawn(): Promise<boolean> {
    this.page.requestUpdate();
    return this.page.updateComplete;
  }

  /**
   * Handles Escape, and reports whether a panel has used the key. In the console, it closes the console if the input is
   * empty. Elsewhere it closes the drawer.
   */
  escape(event: KeyboardEvent): boolean {
    const line =
      event.target instanceof Element
        ? event.target.closest("partita-console")?.querySelector("input")
        : null;
    if (!line && !this.drawer) return false;
    if (!line) void this.show("");
    else if (!line.value) this.leaveConsole();
    return true;
  }

  private leaveConsole(): void {
    void this.turnConsole();
    // A phone has the terminal's button only in the menu.
    const openers = document.querySelectorAll<HTMLElement>(".of-run [aria-expanded], .site-menu-button");
    [...openers].find((button) => button.checkVisibility())?.focus();
  }

  /** Opens or closes the console. */
  turnConsole = async (focus: unknown = true): Promise<void> => {
    // Decide before the await, because restore() may open the console in the meantime.
    const open = !this.console || Boolean(focus && this.page.helps?.isOpen); // that view hides an open console
    if (open) this.page.helps?.close();
    if (open) await busy(import("../console/terminals.ts"));
    this.console = open;
    if (this.console && this.oneAtATime) await this.closeDrawer();
    this.saveOpenPanel(this.console ? "console" : this.drawer);
    await this.drawn();
    const terminal = this.page.querySelector<LitElement>("partita-console:not(section:not(.active) > *)");
    await terminal?.updateComplete;
    if (focus) terminal?.querySelector("input")?.focus();
  };

  /** Opens the answer to a "Why?" question. `elsewhere` selects the comparison run. */
  async ask(question: string, elsewhere = false, focus = true): Promise<void> {
    this.selected = null;
    await this.about(question, elsewhere, focus);
  }

  /**
   * Opens the answer to the headline's "Why?". A trouble can end within seconds, so a private run pauses while the
   * answer is open. The remedies can then still be tried.
   */
  askAboutHeadline = (question: string): void => {
    const { live, taught, watching, session, commands } = this.page;
    if (session?.frame?.troubles[0]?.harms && !taught && !watching) {
      this.keepsHelps = true;
      if (!live && !session.frame.paused) {
        this.resumes = true;
        void commands.quietly("pause");
      }
    }
    void this.ask(question);
  };

  private releaseTrouble(): void {
    if (this.resumes && !this.page.helps?.isOpen) void this.page.commands.quietly("play");
    this.keepsHelps = this.resumes = false;
  }

  private async about(asked: string | Thing, elsewhere: boolean, focus: boolean): Promise<void> {
    this.elsewhere = elsewhere;
    this.asked = asked;
    this.page.requestUpdate();
    const wish = ++this.wishes;
    await busy(import("../drawers/why.ts"));
    if (wish === this.wishes) await this.show("about", focus);
  }

  /** Returns a handler that opens the details of a picked object. The focus stays on the stage, for the next pick. */
  pickIn =
    (elsewhere: boolean) =>
    (thing: Thing | null): void => {
      this.selected = thing;
      this.page.requestUpdate();
      void (thing ? this.about(this.page.watching ? "" : thing, elsewhere, false) : this.show(""));
    };

  /** Opens the settings drawer at one setting, or at all settings of an owner such as "consumer c1". */
  settingOf = ({ owner, name }: Pick<Setting, "owner" | "name">): Promise<void> =>
    this.show("settings", false, { owner, name });

  /** Starts a comparison run with one changed setting, and closes the drawer so that both runs are visible. */
  private compare = async (setting: string): Promise<void> => {
    await this.page.run(`compare set ${setting}`);
    await this.show("");
  };

  /** Renders the open drawer. `frame` belongs to the main run, not the comparison run. */
  content(frame: Frame | null): TemplateResult | typeof nothing {
    if (!this.drawer || !this.drawers || !frame) return nothing;
    const { page, selected, asked } = this;
    const other = this.elsewhere ? page.session?.beside : null;
    return this.drawers.drawer(this.drawer, other ?? frame, {
      commands: page.commands,
      guest: page.guest,
      watching: page.watching,
      selected,
      run: page.guest || page.watching ? null : (line) => void page.run(other ? `other ${line}` : line),
      pick: this.pickIn(other !== null && other !== undefined),
      ask: (question) => void this.ask(question, this.elsewhere),
      close: () => void this.show(""),
      show: page.taught ? null : (name) => void this.show(name, false),
      settings: other ? null : (owner) => void this.settingOf({ owner, name: "" }),
      why: asked
        ? html`<partita-why .commands=${page.commands} .question=${typeof asked === "string" ? asked : this.drawers.questionOf(asked)}
          .elsewhere=${this.elsewhere} .live=${page.live} .paused=${frame.paused} .time=${frame.time}
        @setting=${(event: CustomEvent<Setting>) => void this.settingOf(event.detail)}></partita-why>`
        : nothing,
      notes: page.notes,
      aim: page.aim,
      wanted: this.wanted,
      compare: page.live || page.taught || frame.compared ? null : (setting) => void this.compare(setting),
      place: this.drawer === "about" ? (this.stage?.beside(selected) ?? null) : null,
      over: this.drawer !== "about" || !frame.compared ? "" : this.elsewhere ? "over" : "over right",
    });
  }
}
