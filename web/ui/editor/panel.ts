// The panel at the foot of the script. It shows the finding about the selected line, or else the line's meaning.

import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/editor.ts";
import type { Meaning } from "../source/line-explanation.ts";
import type { Finding } from "./review.ts";

/** A button that continues the script. `line` is the selected line after a click. */
export interface Suggestion {
  label: string;
  hint: string;
  line: string;
}

/** The content of the panel for one line. */
export interface Panel {
  meaning: Meaning;
  suggestions: Suggestion[];
}

export interface PanelActions {
  accept(suggestion: Suggestion): void;
  repair(finding: Finding): void;
  dismiss(finding: Finding): void;
}

/** Returns a meaning that is only a sentence. */
export const plainMeaning = (text: string): Meaning => ({
  text,
  kafka: "",
  settings: [],
  problem: "",
  missing: "",
});

/** Renders a button for each finding, which selects the finding's line. */
export const renderLinks = (findings: Finding[], select: (line: number) => void): TemplateResult[] =>
  findings.map(({ kind, line, headline, evidence }) => {
    const text = kind === "good" ? evidence : headline;
    return html`<button type="button" class=${kind} @click=${() => select(line)}>${line > 0 ? words.inLine(line, text) : text}</button>`;
  });

/** Renders an error, or a warning with its buttons. */
export function renderFinding(finding: Finding, actions: PanelActions): TemplateResult {
  const { headline, evidence, repair } = finding;
  if (finding.kind === "error") return html`<p class="error">${headline}</p>`;
  const repairButton = repair
    ? html`<button type="button" class="primary" title=${repair.button || repair.lines} @click=${() => actions.repair(finding)}>${repair.label}</button>`
    : nothing;
  return html`<h2 class="warning">${headline}</h2><p>${evidence}</p>
    <div class="choices">${repairButton}
      <button type="button" @click=${() => actions.dismiss(finding)}>${words.leaveIt}</button></div>`;
}

function renderSuggestions(
  suggestions: Suggestion[],
  actions: PanelActions,
): TemplateResult | typeof nothing {
  if (suggestions.length === 0) return nothing;
  return html`<div class="choices suggestions">${suggestions.map(
    (s) => html`<button type="button" title=${s.hint} @click=${() => actions.accept(s)}>${s.label}</button>`,
  )}</div>`;
}

/** Renders Kafka's equivalent and the settings of a line. The command wraps only between its words. */
function renderDetails({ kafka, settings }: Meaning): TemplateResult {
  const command = kafka.split(" ").map((word) => html`<span>${word}</span> `);
  return html`${kafka ? html`<div><small>${words.inKafka}</small><code>${command}</code></div>` : nothing}
    <dl>${settings.map(({ name, text }) => html`<div><dt>${name}</dt> <dd>${text}</dd></div>`)}</dl>`;
}

/** Renders the panel. The most urgent part comes first, because a low panel shows only its top. */
export function renderPanel(
  { meaning, suggestions }: Panel,
  findings: Finding[],
  actions: PanelActions,
): TemplateResult {
  const warned = findings.find((f) => f.kind === "warning");
  if (warned) return renderFinding(warned, actions);
  const choices = renderSuggestions(suggestions, actions);
  if (findings.length === 0)
    return html`${meaning.text ? html`<h2>${meaning.text}</h2>` : nothing}${choices}${renderDetails(meaning)}`;
  return html`${choices}${findings.map((f) =>
    f.kind === "good"
      ? html`<h2 class="good">${f.headline}</h2><p>${f.evidence}</p>`
      : renderFinding(f, actions),
  )}<p>${meaning.text}</p>${renderDetails(meaning)}`;
}
