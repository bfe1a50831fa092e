import type { TemplateResult } from "lit";
import type { Commands } from "../console/commands.ts";
import type { DrawerName } from "../drawers/drawers.ts";
import { words } from "../lang/app.ts";
import { busy } from "../source/busy.ts";
import { EngineSource } from "../source/engine-source.ts";
import { Session } from "../source/session.ts";
import { load, save } from "../source/storage.ts";
import type { Wrong } from "./share-link.ts";

/** The part of the page that Runs uses. */
export interface RunPage {
  readonly guest: boolean;
  readonly live: boolean;
  readonly session: Session | null;
  readonly commands: Commands;
  follow(session: Session): void;
  warn(trouble: string, wrong?: Wrong): void;
  requestUpdate(): void;
}

/** The sessionStorage key under which a tab saves its run for a reload. */
const keptIn = "partita-run";

/** Manages the page's run as a whole: saving, sharing, replacing it with another run, and comparing. */
export class Runs {
  // The script of the tab's previous run, from before a reload or a replacement. The page offers to restore it.
  before = "";
  // The script that the page has played or saved last. It outlives a failure of the engine.
  script = "";
  // The script of the user's own run, kept while a preset comparison replaces that run.
  private aside = "";

  constructor(private page: RunPage) {}

  /** Saves the current run in sessionStorage, replacing the previous run. Without storage, a reload loses the run. */
  saveRun = async (): Promise<void> => {
    this.before = "";
    try {
      this.script = await this.outputOf("show script");
      save("tab", keptIn, this.script);
    } catch {}
  };

  /** Loads the saved run, so that the page can offer to restore it. */
  find(): void {
    this.before = this.kept;
  }

  /** The saved script of the run that the user has changed; "" if no run was changed. */
  private get kept(): string {
    return load("tab", keptIn) ?? "";
  }

  /** Plays the saved run if the user reloaded the page. Reports whether the run was restored. */
  async restoreAfterReload(): Promise<boolean> {
    const [visit] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
    if (!this.before || visit?.type !== "reload" || (await this.play(this.before))) return false;
    this.before = "";
    return true;
  }

  /** Restores the previous run. */
  goBack = async (): Promise<void> => {
    await this.play(this.before);
  };

  /** Encodes this run in the page's URL, and copies the URL to the clipboard. */
  share = async (): Promise<void> => {
    try {
      const { fragmentOf } = await busy(import("./share-link.ts"));
      history.replaceState(null, "", await busy(fragmentOf(await this.outputOf("show script"))));
    } catch (error) {
      this.page.warn(error instanceof Error ? error.message : String(error));
      return;
    }
    try {
      await navigator.clipboard.writeText(location.href);
    } catch {
      return this.page.warn(words.noCopyShared);
    }
    (await busy(import("../common/notice.ts"))).showNotice(words.linkCopied);
  };

  /** Loads the menu's items for the run, and returns the function that renders them. */
  async menu(show: (part: DrawerName) => void): Promise<() => TemplateResult> {
    const { runItems } = await busy(import("./run-menu.ts"));
    return () =>
      runItems({
        show,
        live: this.page.live,
        guest: this.page.guest,
        view: this.page.session?.frame?.stage.view ?? "",
        picture: this.savePicture,
        ask: this.outputOf,
        query: (question) => this.page.session!.ask(question),
        share: this.share,
        play: this.replace,
        wrong: (wrong) => this.page.warn(wrong.why, wrong),
        compare: () => void this.compare(),
        trouble: (text) => this.page.warn(text),
      });
  }

  /** Opens the dialog that saves the run as a picture. */
  savePicture = async (): Promise<void> =>
    (await busy(import("../picture/save-run.ts"))).saveRun(this.page.session!);

  private async compare(): Promise<void> {
    const { openCompare } = await busy(import("./compare.ts"));
    await openCompare(async (lines, instead) => {
      const own = instead ? this.kept : "";
      const wrong = await this.page.commands.run(lines);
      if (!wrong) this.aside ||= own;
      return wrong;
    }, this.outputOf);
  }

  /** Ends a comparison. If a preset comparison replaced the user's run, it offers to restore that run. */
  endCompare = async (): Promise<void> => {
    await this.page.commands.run("compare end");
    this.before = this.aside;
    this.aside = "";
    this.page.requestUpdate();
  };

  /** Replaces the current run with a script, and then offers to restore the replaced run. */
  private replace = async (script: string): Promise<Wrong | null> => {
    const own = this.kept;
    const wrong = await this.play(script);
    if (!wrong) this.before = own;
    return wrong;
  };

  /** Replaces the run with a script. If the script has an error, it keeps the run and returns the error. */
  play = (script: string): Promise<Wrong | null> =>
    new Promise((resolve) => {
      const session = new Session(new EngineSource(script));
      session.onstate = (state) => {
        if (state.kind !== "failed") return;
        session.close();
        resolve({ why: state.why, script, line: state.line });
      };
      session.ondraw = () => {
        this.before = "";
        this.script = script;
        this.page.follow(session);
        resolve(null);
      };
    });

  /**
   * Plays the run in a link. On an error, it keeps the current run, shows the error and lets the user fix the
   * script.
   */
  async open(fragment: string): Promise<void> {
    const { playLink } = await busy(import("./share-link.ts"));
    const wrong = await playLink(fragment, this.play);
    this.page.warn(wrong?.why ?? "", wrong ?? undefined);
  }

  /** Opens the dialog in which the user fixes a script that has an error. */
  mend = async (wrong: Wrong): Promise<void> => {
    const { openFixScript } = await busy(import("./fix-script.ts"));
    openFixScript(wrong, this.play, () => this.page.warn(""));
  };

  /** Runs a line without a console entry and returns its output. Throws if the line fails. */
  private outputOf = async (line: string): Promise<string> => {
    const [result] = await this.page.session!.run(line);
    if (!result || result.failed) throw new Error(result?.text ?? "");
    return result.text;
  };
}
