// The list of a figure's steps. Each step is a card with its caption and its lines in plain words.

import { html, noChange, nothing, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import { icon, stroke } from "../common/icons.ts";
import { panelIcons } from "../common/panel-icons.ts";
import { words } from "../lang/editor.ts";
import { type PanelActions, renderFinding } from "./panel.ts";
import type { Finding, Sentence } from "./review.ts";
import { isCommand, lineOfStep, type Row, rowsOf, type Story } from "./steps.ts";

/** What the list shows, and what it can do. */
export interface StepListHost extends PanelActions {
  readonly story: Story;
  readonly line: number; // the selected line
  readonly findings: Finding[];
  readonly sentences: Map<string, Sentence>; // by the text of a line
  readonly ownCaptions: string[]; // the caption that the reader gets for each step
  select(line: number): void;
  /** Changes the story, and selects the step whose number the callback returns. */
  edit(change: (story: Story) => number, isTyping?: boolean): void;
}

const iconButton = (label: string, content: unknown, press: () => void, disabled = false): TemplateResult =>
  html`<button type="button" class="quiet" aria-label=${label} title=${label} ?disabled=${disabled} @click=${(
    event: Event,
  ) => {
    event.stopPropagation();
    press();
  }}>${content}</button>`;

const upIcon = (): unknown => icon(stroke("M8 13V3M4 7l4-4 4 4"));

function renderLine(host: StepListHost, { text, step, index }: Row, number: number): TemplateResult {
  const said = host.sentences.get(text.trim());
  const select = (event: Event): void => {
    event.stopPropagation();
    host.select(number);
  };
  const remove = (): void =>
    host.edit(({ steps }) => {
      steps[step]!.lines.splice(index, 1);
      return step;
    });
  const above = host.story.steps[step]!.lines.slice(0, index).findLastIndex(isCommand);
  const moveUp = (): void =>
    host.edit(({ steps }) => {
      steps[step]!.lines.splice(above, 0, ...steps[step]!.lines.splice(index, 1));
      return step;
    });
  return html`<li><button type="button" class="said" title=${text} aria-pressed=${number === host.line && number !== lineOfStep(host.story, step)}
    @click=${select}>${said?.text ?? html`<code>${text}</code>`}${said?.settings ? html` <code class="settings">${said.settings}</code>` : nothing}</button>
    ${above < 0 ? nothing : iconButton(words.earlier(said?.text ?? text), upIcon(), moveUp)}
    ${iconButton(words.removeLine(said?.text ?? text), panelIcons.close(), remove)}</li>`;
}

/** Renders a caption's field. Its wrapper holds a copy of the text, so that the field grows with it. */
function renderCaption(host: StepListHost, step: number): TemplateResult {
  const { caption } = host.story.steps[step]!;
  const text = caption || (caption === null ? "" : (host.ownCaptions[step - 1] ?? ""));
  const id = `caption-${step}`;
  const type = ({ target }: Event): void =>
    host.edit(({ steps }) => {
      steps[step]!.caption = (target as HTMLTextAreaElement).value.replace(/\s+/g, " ").trim();
      return step;
    }, true);
  const focus = ({ target }: Event): void => {
    host.select(lineOfStep(host.story, step));
    if (!caption) (target as HTMLTextAreaElement).select();
  };
  const finish = (event: KeyboardEvent): void => {
    if (event.key !== "Enter" || event.isComposing) return;
    event.preventDefault();
    (event.target as HTMLElement).blur();
  };
  const field = document.getElementById(id) as HTMLTextAreaElement | null;
  const isTyped = field === document.activeElement && field!.value.replace(/\s+/g, " ").trim() === caption;
  return html`<div class="grows ${caption ? "" : "own"}" data-text=${text}><textarea id=${id} rows="1" aria-label=${words.captionOf(step)}
    placeholder=${words.writeCaption} title=${caption ? nothing : words.ownCaption} .value=${isTyped ? noChange : live(text)}
    @input=${type} @focus=${focus} @keydown=${finish} @blur=${() => host.select(host.line)}></textarea></div>`;
}

function renderMoves(host: StepListHost, step: number): TemplateResult {
  const move = (to: number) => (): void => {
    host.edit(({ steps }) => {
      steps.splice(to, 0, ...steps.splice(step, 1));
      return to;
    });
    // The cards keep their places, so the focus must follow the step.
    document.querySelectorAll(".step")[to]!.querySelector<HTMLElement>(".number")!.focus();
  };
  const remove = (): void =>
    host.edit(({ steps }) => {
      steps.splice(step, 1);
      return Math.min(step, steps.length - 1);
    });
  return html`<span class="moves">${iconButton(words.moveUp(step), upIcon(), move(step - 1), step === 1)}
    ${iconButton(words.moveDown(step), icon(stroke("M8 3v10M4 9l4 4 4-4")), move(step + 1), step === host.story.steps.length - 1)}
    ${iconButton(words.removeStep(step), panelIcons.close(), remove)}</span>`;
}

export function renderSteps(host: StepListHost): TemplateResult {
  const { story, findings } = host;
  const rows = rowsOf(story);
  const selected = rows[host.line - 1]?.step ?? story.steps.length - 1;
  const card = (_: unknown, step: number): TemplateResult => {
    const lines = rows.flatMap((row, i) =>
      row.step === step && isCommand(row.text) ? [renderLine(host, row, i + 1)] : [],
    );
    const found = findings.filter((f) => f.kind !== "good" && (rows[f.line - 1]?.step ?? 0) === step);
    return html`<li class="step ${step === selected ? "on" : ""}" @click=${() => host.select(lineOfStep(story, step))}>
      <button type="button" class="number" aria-pressed=${step === selected} aria-label=${step ? words.showStep(step) : words.atStart}>${step || "·"}</button>
      ${step ? [renderCaption(host, step), renderMoves(host, step)] : html`<p class="start">${words.atStart}</p>`}
      <ul>${lines}</ul>
      ${lines.length === 0 && step === selected ? html`<p class="invite">${words.invite}</p>` : nothing}
      ${found.map((f) => html`<div class="finding" role="status" @click=${(e: Event) => e.stopPropagation()}>${renderFinding(f, host)}</div>`)}</li>`;
  };
  const add = (): void =>
    host.edit(({ steps }) => {
      const at = selected === 0 ? steps.length : selected + 1;
      steps.splice(at, 0, { lines: [], caption: "" });
      return at;
    });
  return html`<ol class="step-list" aria-label=${words.steps}>${story.steps.map(card)}</ol>
    <button type="button" class="add-step" @click=${add}>${panelIcons.plus()} ${words.addStep}</button>`;
}
