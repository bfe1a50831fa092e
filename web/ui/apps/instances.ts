import { html, nothing, type TemplateResult } from "lit";
import { words } from "../lang/apps.ts";
import type { Chip, Instance } from "./view-model.ts";

/** A thread's name with more letters stands above the thread's tasks, not beside them. */
const lettersBeside = 12;

/** Renders a task. Only a slow task shows its lag, so that the eye finds it. */
function chip(task: Chip, isStandby = false): TemplateResult {
  const isSlow = task.state === "slow";
  return html`<span class="task g${task.hue} ${isStandby ? "standby" : task.state}" title=${task.lag < 0 ? nothing : words.lag(task.lag)}>${
    task.moved ? html`<i role="img" aria-label=${words.moved} title=${words.moved}>↘</i>` : nothing
  }${task.name}${isSlow ? html`<b>${words.lag(task.lag)}</b>` : nothing}</span> `;
}

function threads(list: NonNullable<Instance["threads"]>): TemplateResult {
  const isNamed = list.some((thread) => thread.name);
  const hasStandbys = list.some((thread) => thread.standby);
  const hasLongNames = list.some((thread) => thread.name.length > lettersBeside);
  return html`<table class=${hasLongNames && !hasStandbys ? "stacked" : ""}>
    ${hasStandbys ? html`<thead><tr><td></td><th scope="col">${words.active}</th><th scope="col">${words.standby}</th></tr></thead>` : nothing}
    <tbody>${list.map(
      (thread) => html`<tr>${isNamed ? html`<th scope="row">${thread.name}</th>` : nothing}
        <td>${thread.active?.map((task) => chip(task)) ?? html`<small>${thread.standby ? words.onlyStandby : words.noTasks}</small>`}</td>
        ${hasStandbys ? html`<td>${thread.standby?.map((task) => chip(task, true))}</td>` : nothing}</tr>`,
    )}</tbody></table>`;
}

/** Renders the phases of a handover as a bar that is drawn to scale. The labels stand apart, so they cannot stretch it. */
function steps(list: NonNullable<Instance["steps"]>): TemplateResult {
  const shades = list.map((step, i) => (step.now ? "lasting" : step.text ? `over-${i}` : ""));
  const segment = (ms: number, shade = "") =>
    ms > 0 ? html`<i class=${shade} .style=${`flex-grow:${ms}`}></i>` : nothing;
  return html`<div class="steps"><div>${list.map((step, i) => [segment(step.ms, shades[i]), segment(step.leftMs)])}</div>
    <ol>${list.map((step, i) => html`<li><b>${step.text ? html`<i class=${shades[i]!}></i>${step.text}` : "…"}</b> ${step.name}</li>`)}</ol></div>`;
}

function instance(one: Instance): TemplateResult {
  return html`<li class=${one.state}>
    <h2>${one.name} <small>${one.host}</small> <span>${one.status}</span></h2>
    ${one.threads ? threads(one.threads) : nothing}
    ${
      one.title
        ? html`<div class="moves"><h3>${one.title}</h3>${one.steps ? steps(one.steps) : nothing}
          <ul>${one.moves?.map(
            (move) => html`<li>${move.tasks.map((task) => chip(task))}<span
            class=${move.costs ? "costs" : ""}>${move.text}</span></li>`,
          )}</ul></div>`
        : nothing
    }</li>`;
}

/** Renders a card for each instance: its tasks by thread, and where these tasks go when the instance crashes. */
export const instances = (list: Instance[]): TemplateResult | typeof nothing =>
  list.length > 0
    ? html`<ul class="instances" aria-label=${words.instances}>${list.map(instance)}</ul>`
    : nothing;
