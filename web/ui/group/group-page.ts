import { html, type LitElement, nothing, type TemplateResult } from "lit";
import { addStyles } from "../common/add-styles.ts";
import { forProjector, nameOfObject } from "../common/class-view.ts";
import { showNotice } from "../common/notice.ts";
import { words } from "../lang/group-view.ts";
import { inTabs } from "../source/address.ts";
import { busy } from "../source/busy.ts";
import type { Frame } from "../source/frame.ts";
import type { Session } from "../source/session.ts";
import type { PartitaStage } from "../stage/stage.ts";
import { actionBar } from "./actions.ts";
import { conditions } from "./conditions.ts";
import css from "./group-page.lazy.css";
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
  form(name: "send"): void;
  warn(text: string): void;
  ask(question: string): void;
}

/** The headline and the buttons for rebalances. The page loads them for a live room, a replay or a comparison. */
export class GroupPage {
  private projector: typeof import("./projector.ts") | null = null;
  private working = false;

  constructor(private page: GroupHost) {}

  /** Turns the parts for a projector on or off. */
  async project(on: boolean): Promise<void> {
    this.projector = on ? await busy(import("./projector.ts")) : null;
    this.page.classList.toggle("projector", on);
    this.page.requestUpdate();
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
    const asks = page.live && !page.guest && !page.watching && !inTabs();
    const send = page.watching ? null : () => page.form("send");
    const footer = this.projector?.footer(this.projected, asks) ?? null;
    return html`${conditions(stage)}${actionBar(stage, page.views, footer, send)}`;
  }
}
