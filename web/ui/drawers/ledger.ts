import { html, nothing, type TemplateResult } from "lit";
import { count, formatTime } from "../common/format.ts";
import { words } from "../lang/ledger.ts";
import { words as numbers } from "../lang/numbers.ts";
import type { Alarm, Frame, Ledger } from "../source/frame.ts";
import { questionOfAlarm } from "../stage/why-question.ts";

/** The number of alarms to show. Only the newest alarms are shown. */
const alarmsShown = 3;
/** If any record count reaches this value, two counts no longer fit side by side on one line. */
const wide = 100_000;

/**
 * Renders the record counts (the ledger): sent, lost and duplicated records. For each problem it also names the
 * setting that made the problem possible.
 */
export function ledger(frame: Frame, ask: (question: string) => void): TemplateResult {
  const { sent, acked, failed, lost, skipped, duplicated, disordered, alarms, clean, doubts } = frame.ledger;
  const bad = lost + skipped + duplicated + disordered > 0;
  const sum = (name: string, n: number, wrong = false): TemplateResult =>
    html`<dt>${name}</dt><dd class=${wrong && n > 0 ? "wrong" : ""}>${wrong && n === 0 && doubts.length > 0 ? words.notKnown : count(n)}</dd>`;
  return html`<section class="panel ledger ${bad ? "alarmed" : ""}" aria-label=${words.title}>
    <p>${bad ? html`<b>${verdict(frame.ledger)}</b>` : clean ? words.allWell : words.cannotTell}</p>
    <dl class=${
      Math.max(sent, acked, failed, lost, skipped, duplicated, disordered) < wide ? "" : "wide"
    }>${sum(words.sent, sent)}${sum(words.acked, acked)}${failed > 0 ? sum(words.failed, failed) : nothing}
      ${sum(words.lost, lost, true)}${
        skipped > 0 ? sum(words.skipped, skipped, true) : nothing
      }${sum(words.twice, duplicated, true)}${sum(words.disordered, disordered, true)}</dl>
    ${doubts.length === 0 ? nothing : html`<div class="doubts">${words.knownOnly}<ul>${doubts.map((doubt) => html`<li>${doubt}</li>`)}</ul></div>`}
    ${
      alarms.length === 0
        ? nothing
        : html`<ol class="alarms">${alarms
            .slice(-alarmsShown)
            .reverse()
            .map((alarm) => alarmItem(alarm, frame.live, ask))}</ol>`
    }
    ${alarms.length > alarmsShown ? html`<p class="older">${words.older}</p>` : nothing}
  </section>`;
}

function verdict({ lost, skipped, duplicated, disordered }: Ledger): string {
  const parts = [
    lost > 0 ? words.recordsLost(numbers.records(lost)) : "",
    skipped > 0 ? words.recordsSkipped(numbers.records(skipped)) : "",
    duplicated > 0 ? numbers.duplicates(duplicated) : "",
    disordered > 0 ? words.outOfOrder(count(disordered)) : "",
  ].filter(Boolean);
  return `${parts.join(", ")}.`;
}

function alarmItem(a: Alarm, live: boolean, ask: (question: string) => void): TemplateResult {
  const who = [a.client, a.group && a.group !== a.client ? a.group : ""].filter(Boolean).join(", ");
  const sentence = words.told(
    a.records > 1 ? numbers.records(a.records) : words.aRecord,
    a.partition,
    a.offset,
    words.verdicts[a.verdict] ?? a.verdict,
    who,
  );
  return html`<li><time>${formatTime(a.at, live)}</time> ${sentence}
    ${a.setting ? html`<span>${words.permittedBy} <code>${a.setting}</code></span>` : nothing}
    <button type="button" class="quiet ask" @click=${() => ask(questionOfAlarm(a))}>${words.why}</button></li>`;
}
