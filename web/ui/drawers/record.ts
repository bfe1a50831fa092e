import { html, nothing, type TemplateResult } from "lit";
import { lineOf } from "../common/script-lines.ts";
import { words } from "../lang/inspector.ts";
import { type Frame, MemberKind, MemberState } from "../source/frame.ts";
import { describe, readersOf } from "../stage/describe-item.ts";
import type { Thing } from "../stage/item.ts";

/**
 * Returns the script line that makes a group continue reading at a record. If a simulated consumer owns the
 * partition, that consumer seeks. Otherwise the line resets the committed offset, which Kafka refuses while the
 * group has members.
 */
function seekLine(frame: Frame, thing: Thing & { kind: "cell" }, name: string): string {
  const at = [`${thing.topic}-${thing.partition}`, String(thing.offset)];
  const reader = frame.groups
    .find((g) => g.name === name)
    ?.members.find(
      (m) =>
        m.kind === MemberKind.sim &&
        m.state <= MemberState.idle &&
        m.chips.some((c) => c.partition === thing.partition && frame.topics[c.topic]?.name === thing.topic),
    );
  return lineOf(reader ? ["consumer", "seek", reader.name, ...at] : ["group", "reset", name, ...at]);
}

/**
 * Renders which groups have read a record. The data is already in the frame, so it appears before the engine's
 * explanation of the record arrives.
 */
export function aboutRecord(
  frame: Frame,
  thing: Thing,
  run: ((line: string) => void) | null,
): TemplateResult {
  const [, ...lines] = describe(frame, thing);
  if (lines.length === 0) return html`<p class="readers">${words.gone(words.it)}</p>`;
  const readers = readersOf(frame, thing);
  // Skip the line about the key, because the engine's answer already lists the key.
  const notes = readers.length > 0 ? lines.slice(1, -readers.length) : lines.slice(-1);
  return html`<section class="readers" aria-label=${words.selected}>
    ${notes.map((note) => html`<p>${note}</p>`)}
    ${
      readers.length > 0
        ? html`<h4>${words.whoRead}</h4><ul>${readers.map(
            (r) => html`<li><b>${r.group}</b> ${r.done}
          ${
            run && thing.kind === "cell"
              ? html`<button type="button" class="plain"
                @click=${() => run(seekLine(frame, thing, r.group))}>${words.readFrom}</button>`
              : nothing
          }</li>`,
          )}</ul>`
        : nothing
    }</section>`;
}
