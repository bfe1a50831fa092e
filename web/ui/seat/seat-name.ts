import { html, type TemplateResult } from "lit";
import { words } from "../lang/seat.ts";
import { maxNameLength } from "../shared/constants.ts";
import { load, save } from "../source/storage.ts";

// asksName reports whether the URL has an empty ?name= parameter. The page then asks for a name before it joins.
// With any other URL, the page joins at once.

export const asksName = (): boolean => new URLSearchParams(location.search).get("name") === "";

const keyOf = (room: string): string => `partita-seat-${room}`;
const ownKey = "partita-name"; // the storage key of the user's name, reused in other rooms

/** Returns the name that this tab had before a reload, or "". */
export const savedName = (room: string): string => load("tab", keyOf(room)) ?? "";

export function saveName(room: string, name: string): void {
  if (name) save("tab", keyOf(room), name);
}

/**
 * Returns this page's URL with another user name. If the name is null, the room will choose a name. If it is "",
 * the page will ask for a name.
 */
export function seatAddress(name: string | null): string {
  const here = new URL(location.href);
  here.searchParams.delete("name");
  if (name !== null) here.searchParams.set("name", name);
  return here.pathname + here.search;
}

/**
 * Puts the name into the URL, so that a reload does not ask again. `own` is true if the user chose the name. The
 * name is then also stored for other rooms.
 */
export function joinAs(room: string, name: string, own: boolean): void {
  history.replaceState(null, "", seatAddress(name || null));
  save("tab", keyOf(room), null);
  if (name && own) save("browser", ownKey, name);
}

/**
 * Renders the form that asks for a name, prefilled with a suggestion. If the user leaves it empty, the room
 * chooses.
 */
export function nameForm(room: string, suggested: string, join: (name: string) => void): TemplateResult {
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    join(new FormData(event.target as HTMLFormElement).get("name")!.toString().trim());
  };
  return html`<p class="where">${words.room} <b>${room}</b></p>
    <form class="naming" @submit=${submit}>
      <h1><label for="seat-name">${words.yourName}</label></h1>
      <p class="lead">${words.whereItStands}</p>
      <input id="seat-name" name="name" maxlength=${maxNameLength} autocomplete="given-name" autofocus
        .value=${load("browser", ownKey) || suggested} @focus=${(e: FocusEvent) => (e.target as HTMLInputElement).select()}>
      <button class="primary">${words.join}</button>
    </form>`;
}
