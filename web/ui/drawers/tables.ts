import { html, nothing, type TemplateResult } from "lit";
import { addStyles } from "../common/add-styles.ts";
import { words } from "../lang/tables.ts";
import type { Frame } from "../source/frame.ts";
import css from "./tables.lazy.css";

addStyles(css);

/** Renders the stage's data as tables, for users who cannot see the picture. */
export function tables(frame: Frame): TemplateResult {
  const shown = frame.groups.map((g, i) => ({ g, i }));
  const groupTitles = shown.map(
    ({ g }) =>
      html`<th scope="col">${words.groupCommitted(g.name)}</th><th scope="col">${words.position}</th>
        <th scope="col">${words.lagHead}</th><th scope="col">${words.owner}</th>`,
  );
  return html`
    <table class="facts">
      <caption>${words.partitions}</caption>
      <thead><tr>
        <th scope="col">${words.partition}</th><th scope="col">${words.partitionLeader}</th><th scope="col">${words.logStart}</th>
        <th scope="col">${words.highWatermarkHead}</th><th scope="col">${words.logEndHead}</th>
        ${groupTitles}
      </tr></thead>
      <tbody>${frame.logs.map(
        (s, index) => html`<tr>
        <th scope="row">${frame.topics[s.topic]?.name}-${s.partition}</th>
        <td>${number(s.leader)}</td><td>${number(s.logStart)}</td><td>${number(s.hw)}</td><td>${number(s.leo)}</td>
        ${shown.map(({ g, i }) => {
          const mark = frame.marks.find((m) => m.log === index && m.group === i);
          if (!mark) return html`<td colspan="4">${words.notRead}</td>`;
          return html`<td>${number(mark.committed)}</td><td>${number(mark.position)}</td><td>${number(mark.lag)}</td>
            <td>${g.members[mark.member]?.name ?? words.nobody}</td>`;
        })}
      </tr>`,
      )}</tbody>
    </table>
    ${frame.groups.map(
      (g) => html`<table class="facts">
      <caption>${words.groupTable(g.name, g.state, g.generation, g.protocol)}</caption>
      <thead><tr><th scope="col">${words.member}</th><th scope="col">${words.state}</th><th scope="col">${words.partitions}</th>
      <th scope="col">${words.lagColumn}</th><th scope="col">${words.memberId}</th></tr></thead>
      <tbody>${g.members.map(
        (m) => html`<tr>
        <th scope="row">${m.name}</th><td>${m.status}</td>
        <td>${m.chips.map((c) => `${frame.topics[c.topic]?.name ?? ""}-${c.partition}`).join(", ") || words.none}</td>
        <td>${number(m.lag)}</td><td>${m.id}</td></tr>`,
      )}
      ${g.members.length === 0 ? html`<tr><td colspan="5">${words.noMembers}</td></tr>` : nothing}</tbody>
    </table>`,
    )}`;
}

const number = (offset: number): string => (offset < 0 ? "–" : String(offset));
