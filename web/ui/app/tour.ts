// The tour guides a new visitor from one row of records to the first lesson of the course. Each step raises the question
// that the next button answers. The run begins with page.TourScript.

import { html, type LitElement, nothing, type TemplateResult } from "lit";
import { lineOf } from "../common/script-lines.ts";
import { words } from "../lang/tour.ts";
import type { Answer, Frame } from "../source/frame.ts";

/** The parts of the page element that the tour uses. */
interface TourPage extends LitElement {
  run(line: string): Promise<void>;
}

/** The record that the visitor sent last: its place and its value. */
interface Order extends Pick<Answer, "log" | "offset"> {
  value: string;
}

/** The texts of one step, and the button that leads to the next step. */
interface Step {
  headline: string;
  detail: string; // introduces the terms that the picture now needs
  next?: { reason: string; label: string; line: string }; // an empty line leads to the course
}

const consumerLine = (name: string, group: string, process: string): string =>
  `consumer add ${name} group=${group} topics=orders group.protocol=consumer process=${process} auto.commit.interval.ms=100ms max.poll.records=1 auto.offset.reset=earliest`;

// A second partition moves the keys dan and kim. A new record with such a key could overtake an older record that
// still waits, and that trouble is too early for the first minute. So the shop does not send these keys between
// the next two scripts.

/** Sets a rate that is too high for one consumer, and low enough for two consumers. */
const busierShop = "producer set shop rate=0.8/s keys=ann,bob";
/** Adds a partition, and waits until the shop's metadata has the partition. */
const secondPartition = "topic partitions orders 2\nadvance 2s\nproducer set shop keys=dan,ann,kim,bob";

/** The consumers in the order in which they join, which is the order of their colours. */
const cast = ["Heron", "Lynx", "Otter"];

export class Tour {
  /** The scene that the stage shows; see SceneTour in Go. */
  readonly scene = "tour";
  /** The current step as text for a screen reader. It changes once per step, not with each number. */
  spoken = "";
  private step: Step = { headline: words.arrive, detail: words.aboutKafka };
  private frame: Frame | null = null;
  private own: Order | null = null;
  private sentValue = ""; // the value of the visitor's last record, which can still be on its way
  private pressed = ""; // the line of the last button, until a frame shows its effect

  constructor(private page: TourPage) {}

  /** Derives the step from a frame, so that Undo also returns to the previous step. */
  update(frame: Frame): void {
    this.frame = frame;
    this.findOwnRecord(frame);
    this.showStep(this.stepOf(frame));
  }

  private showStep(step: Step): void {
    if (step.detail !== this.step.detail) {
      this.spoken = [step.headline, step.detail, step.next?.reason ?? ""].join(" ").replaceAll("*", "");
      this.pressed = "";
    }
    this.step = step;
  }

  private findOwnRecord(frame: Frame): void {
    const { own } = this;
    const sent = frame.answers.at(-1);
    if (sent && (sent.log !== own?.log || sent.offset !== own.offset))
      this.own = { log: sent.log, offset: sent.offset, value: this.sentValue };
    else if (own && own.offset >= (frame.logs[own.log]?.leo ?? 0)) this.own = null; // the visitor has undone the order
  }

  private stepOf(frame: Frame): Step {
    const { own } = this;
    const members = frame.groups[0]?.members ?? [];
    if (frame.groups.length > 1)
      return {
        headline: words.readsAgain,
        detail: words.aboutGroup,
        next: { reason: words.knowsEnough, label: words.beginCourse, line: "" },
      };
    if (frame.logs.length > 1)
      return {
        headline: members.every((m) => m.chips.length === 1) ? words.shared : words.assigning,
        detail: words.aboutKey,
        next: {
          reason: words.auditWants,
          label: words.addAudit,
          line: consumerLine("Otter", "audit", "400ms"),
        },
      };
    if (members.length > 1)
      return {
        headline: words.idle,
        detail: words.aboutConsumer,
        next: { reason: words.needsPartition, label: words.addPartition, line: secondPartition },
      };
    if (!own) return { headline: words.arrive, detail: words.aboutKafka };
    const before = own.offset - (frame.marks[0]?.reached ?? 0);
    return {
      headline: (before > 0 ? words.isIn : before === 0 ? words.isBeingRead : words.wasRead)(own.value),
      detail: words.aboutRecord,
      next: {
        reason: words.tooSlow,
        label: words.addReader,
        line: consumerLine("Lynx", "billing", "1600ms"),
      },
    };
  }

  /** Runs script lines. It resumes a paused run, because the lines would have no visible effect. */
  private async run(lines: string): Promise<void> {
    if (this.frame?.paused) await this.page.run("play");
    await this.page.run(lines);
  }

  private sendOrder = (event: SubmitEvent): void => {
    event.preventDefault();
    const fields = (event.target as HTMLFormElement).querySelectorAll("input");
    const [key = "", value = ""] = [...fields].map((field) => field.value.trim());
    const line = lineOf(["send", "orders", value], { key });
    this.sentValue = value;
    void this.run(this.own ? line : `${busierShop}\n${line}`);
  };

  /** Runs the line of the next step once. The second click of a double click must not skip a step. */
  private advance = (event: MouseEvent): void => {
    const { next } = this.step;
    if (!next || event.detail > 1) return;
    if (!next.line) location.href = this.page.getAttribute("course")!;
    else if (next.line !== this.pressed) void this.run((this.pressed = next.line));
  };

  /** Renders the step's headline, with each consumer's name in its colour, and new terms in bold. */
  headline(): TemplateResult {
    const headline = this.step.headline
      .split(new RegExp(`(${cast.join("|")})`))
      .map((part, i) => (i % 2 ? html`<span class="c${cast.indexOf(part) + 1}">${part}</span>` : part));
    const detail = this.step.detail.split("*").map((part, i) => (i % 2 ? html`<b>${part}</b>` : part));
    return html`<section class="of-tour"><p>${headline}</p><small>${detail}</small></section>`;
  }

  /** Renders the form for an order, and the button for the next step. Only one of the two buttons is red. */
  controls(): TemplateResult {
    const { next } = this.step;
    const nextStep = next
      ? html`<p class="next-step"><span id="next-reason">${next.reason}</span> <button type="button"
        class="primary" aria-describedby="next-reason" @click=${this.advance}>${next.label}</button></p>`
      : nothing;
    return html`<section class="order">
      <form @submit=${this.sendOrder}>${field(words.name, "zoe")}${field(words.order, "cake")}
        <button class=${next ? "" : "primary"}>${words.send}</button></form>
      ${nextStep}</section>`;
  }
}

const field = (label: string, example: string): TemplateResult =>
  html`<label>${label} <input value=${example} required pattern=".*\\S.*" maxlength="12" autocomplete="off"
    autocapitalize="off" spellcheck="false"></label>`;
