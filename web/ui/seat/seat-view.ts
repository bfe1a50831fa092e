// The parts of a seat's page: the band with its name, the picture of its partitions, and the bar with its buttons.

import { html, nothing, type TemplateResult } from "lit";
import { words as numbers } from "../lang/numbers.ts";
import { words } from "../lang/seat.ts";
import { quickMs, slowMs } from "../shared/constants.ts";
import { roomPage } from "../source/address.ts";
import { MemberState, type Seat } from "../source/frame.ts";
import { tones } from "../source/tones.ts";
import { seatAddress } from "./seat-name.ts";
import "./seat-picture.ts";

/** The steps of the slider that sets the time for one record, in ms. */
const paces = [0, 20, 50, quickMs, 200, 500, 1000, 2000, 3000, 5000, 10_000, 20_000, slowMs];
/** The group that the menu suggests to a tab that is in the room's own group. */
const secondGroup = "audit";

/** What the buttons do. `home` is the room's own group. */
export interface Controls {
  home: string;
  wrong: string; // why the last order was refused
  order(line: string): void;
  resize(width: number, height: number): void;
  download(): void;
}

export function seatView(seat: Seat, controls: Controls): TemplateResult {
  return html`<div class="seat-band c${seat.color}"><h1>${seat.heading}</h1><p class="lead">${seat.title}</p></div>
    <p class="say ${tones[seat.newsTone]}" role="status">${seat.news}</p>
    <partita-seat-picture .stage=${seat.stage} .resize=${controls.resize}></partita-seat-picture>
    <ul class="partitions unseen" aria-label=${words.partitions}>${seat.partitions.map((text) => html`<li>${text}</li>`)}</ul>
    <div class="seat-bar" role="group" aria-label=${words.actions}>
      ${controls.wrong ? html`<p class="bad" role="alert">${controls.wrong}</p>` : nothing}
      ${buttons(seat, controls)}
    </div>
    ${menu(seat, controls)}`;
}

const isOut = (seat: Seat): boolean => seat.state === MemberState.crashed || seat.state === MemberState.gone;

const orderButton = ({ order }: Controls, label: string, line: string, look = ""): TemplateResult =>
  html`<button type="button" class=${look} @click=${() => order(line)}>${label}</button>`;

function buttons(seat: Seat, controls: Controls): TemplateResult | typeof nothing {
  const button = orderButton.bind(null, controls);
  // Only a presenter can thaw a consumer that a presenter has frozen.
  if (seat.state === MemberState.frozen)
    return seat.canThaw ? button(words.thaw(seat.name), "thaw", "primary") : nothing;
  const pace =
    seat.processMs < slowMs
      ? button(words.beSlow, `process=${slowMs}ms`)
      : button(words.beQuick, `process=${quickMs}ms`);
  return html`${isOut(seat) ? button(words.restart, "restart", "primary") : button(words.freeze, "freeze")}
    ${pace}
    ${isOut(seat) ? nothing : seat.polling ? button(words.crash, "crash") : button(words.pollAgain, "poll", "primary")}
    <button type="button" class="more" popovertarget="seat-menu" aria-label=${words.more}>•••</button>`;
}

function menu(seat: Seat, controls: Controls): TemplateResult {
  const button = orderButton.bind(null, controls);
  const closeAfterButton = (event: Event): void => {
    if ((event.target as Element).closest("button")) (event.currentTarget as HTMLElement).hidePopover?.();
  };
  return html`<div id="seat-menu" popover @click=${closeAfterButton}>
    ${isOut(seat) ? nothing : [button(words.leave, "leave"), button(words.commit, "commit")]}
    ${!isOut(seat) && seat.polling ? button(words.stopPolling, "stop") : nothing}
    ${seat.canChange ? membership(seat, controls) : nothing}
    ${slider(seat, controls)}
    <a href=${seatAddress(null)} target="_blank">${words.another}</a>
    <a href=${roomPage()} target="_blank">${words.watch}</a>
    <a href=${seatAddress("")}>${words.rename}</a>
    <button type="button" @click=${controls.download}>${words.download(numbers.records(seat.processed))}</button>
  </div>`;
}

/** Renders the entries that replace the consumer: a restart, static membership, and another group. */
function membership(seat: Seat, controls: Controls): TemplateResult {
  const join = (event: SubmitEvent): void => {
    event.preventDefault();
    controls.order(`group.id=${String(new FormData(event.target as HTMLFormElement).get("group")).trim()}`);
    controls.order("restart");
  };
  return html`${isOut(seat) ? nothing : orderButton(controls, words.restartNow, "restart")}
    ${orderButton(controls, seat.instance ? words.beDynamic : words.beStatic, `group.instance.id=${seat.instance ? "" : seat.name}`)}
    <form @submit=${join}><input name="group" required aria-label=${words.group}
      .value=${seat.group === controls.home ? secondGroup : controls.home}><button>${words.joinGroup}</button></form>`;
}

function slider({ processMs }: Seat, { order }: Controls): TemplateResult {
  const at = paces.findIndex((ms) => ms >= processMs);
  const time = processMs < 1000 ? numbers.milliseconds(processMs) : numbers.seconds(String(processMs / 1000));
  return html`<label class="pace"><span>${words.timeToProcess} <b>${time}</b></span>
    <input type="range" min="0" max=${paces.length - 1} step="1" .value=${String(at < 0 ? paces.length - 1 : at)}
      aria-valuetext=${time}
      @input=${(e: Event) => order(`process=${paces[Number((e.target as HTMLInputElement).value)]}ms`)}></label>`;
}
