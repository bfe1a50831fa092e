import { html, type LitElement, nothing, type TemplateResult } from "lit";
import { words } from "../lang/group-view.ts";
import { inTabs } from "../source/address.ts";
import type { Frame } from "../source/frame.ts";
import type { Session } from "../source/session.ts";
import type { Thing } from "../stage/item.ts";
import type { PartitaGroup } from "./group-view.ts";
import "./group-view.ts";
import { receipt } from "./receipt.ts";

/** The parts of the page that the Group view uses. */
export interface GroupHost extends LitElement {
  readonly session: Session | null;
  readonly guest: boolean;
  readonly live: boolean;
  readonly watching: boolean;
  readonly room: string;
  readonly standing: number;
  run(lines: string): Promise<void>;
  pick(thing: Thing): void;
  warn(text: string): void;
  ask(question: string): void;
  showView(view: "group" | "records"): Promise<void>;
}

/** The Group view as a part of the playground or of a live room. The page loads it when it is first shown. */
export class GroupPage {
  private projector: typeof import("./projector.ts") | null = null;

  constructor(private page: GroupHost) {}

  /** Turns the parts for a projector on or off. */
  async project(on: boolean): Promise<void> {
    this.projector = on ? await import("./projector.ts") : null;
    this.page.classList.toggle("projector", on);
    this.page.requestUpdate();
  }

  /** Paints a frame. It returns true if the headline may have changed. */
  draw(frame: Frame): boolean {
    return this.page.querySelector<PartitaGroup>("partita-group")?.draw(frame.stage) ?? false;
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

  /** Opens the details of a member, where a presenter can also rename, mute or remove it. */
  private inspect = (id: string): void => {
    const frame = this.page.session?.frame;
    const group = frame?.groups.find((g) => g.name === frame.stage.group);
    const member = group?.members.find((m) => m.id === id);
    if (member) this.page.pick({ kind: "member", group: group!.name, name: member.name, id });
  };

  /** Copies a link to the playground that holds the answer to a question. */
  private share = async (question: string): Promise<void> => {
    const { page } = this;
    const answer = await page.session!.ask(question);
    if (answer.failed) return page.warn(answer.text);
    try {
      const { fragmentOf } = await import("../run/share-link.ts");
      const home = document.querySelector<HTMLAnchorElement>("a.brand")!.href;
      const link = `${home}?view=group${await fragmentOf(answer.text)}`;
      // Without a clipboard, as on a server without TLS, the new tab's address is the link.
      await (navigator.clipboard?.writeText(link) ?? Promise.reject()).then(
        () => page.warn(words.copied),
        () => open(link),
      );
    } catch (error) {
      page.warn((error as Error).message);
    }
  };

  picture(): TemplateResult {
    const { page, projector } = this;
    const asks = page.live && !page.guest && !inTabs();
    const records = {
      label: words.records,
      hint: words.recordsHint,
      press: () => void page.showView("records"),
    };
    return html`<partita-group .session=${page.session} .run=${page.guest ? null : page.run} .ask=${page.ask} .share=${this.share} .inspect=${this.inspect}
      .keepsTopic=${page.watching} .extras=${projector ? [] : [records]} .aside=${projector?.footer(this.projected, asks) ?? null}></partita-group>`;
  }
}
