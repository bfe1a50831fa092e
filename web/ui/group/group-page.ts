import { html, type LitElement, nothing, type TemplateResult } from "lit";
import { words } from "../lang/group-view.ts";
import { words as projectorWords } from "../lang/projector.ts";
import { inTabs } from "../source/address.ts";
import type { Frame } from "../source/frame.ts";
import type { Session } from "../source/session.ts";
import type { PartitaGroup } from "./group-view.ts";
import "./group-view.ts";
import { receipt } from "./receipt.ts";

/** The parts of the page that the Group view uses. */
export interface GroupHost extends LitElement {
  readonly session: Session | null;
  readonly guest: boolean;
  readonly live: boolean;
  readonly room: string;
  readonly standing: number;
  run(lines: string): Promise<void>;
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

  picture(): TemplateResult {
    const { page, projector } = this;
    const records = {
      label: words.records,
      hint: words.recordsHint,
      press: () => void page.showView("records"),
    };
    const question = {
      label: projectorWords.askClass,
      hint: "",
      press: () => dispatchEvent(new Event("partita-choose")),
    };
    const extras = [
      ...(projector ? [] : [records]),
      ...(page.live && !page.guest && !inTabs() ? [question] : []),
    ];
    return html`<partita-group .session=${page.session} .run=${page.guest ? null : page.run} .ask=${page.ask} .extras=${extras}
      .aside=${projector?.footer(this.projected) ?? null} .pointed=${projector?.pointed() ?? ""}></partita-group>`;
  }
}
