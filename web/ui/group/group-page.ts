import { html, type LitElement, nothing, type TemplateResult } from "lit";
import { addStyles } from "../common/add-styles.ts";
import { forProjector, nameOfObject } from "../common/class-view.ts";
import { showNotice } from "../common/notice.ts";
import type { Commands } from "../console/commands.ts";
import { words } from "../lang/group-view.ts";
import type { PartitaPlayer } from "../player/player.ts";
import { inTabs } from "../source/address.ts";
import { busy } from "../source/busy.ts";
import type { Frame } from "../source/frame.ts";
import type { Session } from "../source/session.ts";
import type { PartitaStage } from "../stage/stage.ts";
import type { ViewName } from "../stage/view-switch.ts";
import { actionBar } from "./actions.ts";
import { conditions } from "./conditions.ts";
import css from "./group-page.lazy.css";
import { Playback } from "./playback.ts";
import { receipt } from "./receipt.ts";

addStyles(css);

/** The parts of the page that GroupPage uses. */
export interface GroupHost extends LitElement {
  readonly session: Session | null;
  readonly guest: boolean;
  readonly watching: boolean;
  readonly live: boolean;
  readonly room: string;
  readonly standing: number;
  readonly stage: PartitaStage;
  readonly views: TemplateResult;
  readonly commands: Commands;
  showView(view: ViewName, keeps: boolean): void;
  hearAnswer(open: boolean): unknown;
  form(name: "send"): void;
  warn(text: string): void;
  ask(question: string): void;
}

/** The headline and the buttons for rebalances. The page loads them for a live room, a replay or a comparison. */
export class GroupPage {
  private projector: typeof import("./projector.ts") | null = null;
  private working = false;
  private playback: Playback | null = null; // null until the stage has rendered its buttons
  isProjected = false;

  constructor(private page: GroupHost) {
    addEventListener("keydown", this.passKey, true);
    page.addEventListener("pressed", () => this.playback?.pauseReplay());
  }

  close(): void {
    removeEventListener("keydown", this.passKey, true);
  }

  /** Whether the page must keep its picture and its headline, and draw no new frame. */
  get isHeld(): boolean {
    return this.playback?.isHeld ?? false;
  }

  /**
   * Follows the URL hash of a live room. #projector fills the screen with the Topic view. #start asks for records and
   * consumers, which the room adds only if nobody uses it.
   */
  async followHash(): Promise<void> {
    const { page } = this;
    this.isProjected = location.hash.startsWith("#projector");
    if (this.isProjected) page.showView("topic", false);
    else this.playback?.hold(false);
    this.projector = this.isProjected ? await busy(import("./projector.ts")) : null;
    page.classList.toggle("projector", this.isProjected);
    page.requestUpdate();
    if (location.hash !== "#start" || page.session?.state.kind !== "open") return;
    history.replaceState(history.state, "", location.pathname + location.search);
    if (!page.guest && !page.watching) await page.commands.quietly("room open");
  }

  /** Gives the player the keys of the whole page. A drawer and the screen of a class keep theirs. */
  private passKey = (event: KeyboardEvent): void => {
    if ((event.target as Element).closest?.(".drawer") || document.querySelector("partita-class")) return;
    this.page.querySelector<PartitaPlayer>("partita-player")?.handleKey(event);
  };

  /** Handles Escape if no menu and no drawer is open. It leaves the projector view last. */
  escape(): void {
    const { page } = this;
    const stage = page.stage?.layout;
    if (this.isHeld) this.playback?.hold(false);
    else if (stage?.rebalance && !stage.shared) page.stage.show("topic");
    else if (this.isProjected && page.querySelector("partita-terminals")) page.hearAnswer(false);
    else if (this.isProjected) location.hash = "";
  }

  /** Lets the room complete the picture in short slices, between which it sends frames. See Stage.work. */
  async follow(): Promise<void> {
    const { page } = this;
    page.stage.pointed = nameOfObject(forProjector.lookAt);
    if (this.working) return;
    this.working = true;
    for (let more = true, slices = 0; more && page.isConnected && page.stage.layout?.work; slices++) {
      const { failed, text } = await page.session!.ask(page.stage.layout.work);
      more = !failed && text !== "";
      if (slices === 0) page.session!.refresh(); // the first picture must not wait behind further slices
    }
    this.working = false;
  }

  /** Renders the receipt, or returns null if the frame has other news. */
  headline({ stage }: Frame): TemplateResult | null {
    return stage.title ? receipt(stage, this.page.ask) : null;
  }

  private get projected() {
    const { room, standing } = this.page;
    return { room, standing, others: this.page.getAttribute("others") ?? "" };
  }

  /** Renders the instructions for joining, on a projector. */
  join(): TemplateResult | typeof nothing {
    return this.projector?.join(this.projected) ?? nothing;
  }

  /** Copies a link to the playground that holds the answer to a question. */
  share = async (question: string): Promise<void> => {
    const { page } = this;
    const answer = await page.session!.ask(question);
    if (answer.failed) return page.warn(answer.text);
    try {
      const { fragmentOf } = await busy(import("../run/share-link.ts"));
      const home = document.querySelector<HTMLAnchorElement>("a.brand")!.href;
      const link = `${home}${await fragmentOf(answer.text)}`;
      // Without a clipboard, as on a server without TLS, the new tab's address is the link.
      await (navigator.clipboard?.writeText(link) ?? Promise.reject()).then(
        () => showNotice(words.copied),
        () => open(link),
      );
    } catch (error) {
      page.warn((error as Error).message);
    }
  };

  /** Renders the buttons below the picture. */
  bar(stage: PartitaStage): TemplateResult {
    const { page } = this;
    const { layout } = stage;
    if (layout?.view !== "topic") return html`<section class="group-actions"></section>`;
    this.playback ??= new Playback(stage, page);
    const player = this.playback.render(layout, this.projector !== null);
    const send = page.watching ? null : () => page.form("send");
    const asks = !page.guest && !page.watching && !inTabs();
    const buttons = this.projector
      ? this.projector.bar(stage, layout, { ...this.projected, player, send, asks, isHeld: this.isHeld })
      : actionBar(stage, layout, { player, send, views: page.views });
    return html`${conditions(stage)}${buttons}`;
  }
}
