import type { PartitaApp } from "./app/app.ts";
import { loadWithRetry } from "./common/load-with-retry.ts";
import { afterPicture } from "./page/first-paint.ts";
import { topBar } from "./page/top-bar.ts";
import { busy } from "./source/busy.ts";

// This promise chain keeps the updates of the class screen in order. That screen is loaded on demand: when a
// lesson replaces the room's stage, or when a presenter's phone becomes a remote control.
let told: Promise<unknown> = Promise.resolve();
let heard = false; // true once a non-empty class state has arrived
const screen = () => import("./class/screen.ts");
addEventListener("partita-class", (event) => {
  const { detail } = event as CustomEvent<string>;
  heard ||= detail !== "";
  if (heard) told = told.then(async () => (await loadWithRetry(screen)).applyClassUpdate(detail));
});
addEventListener("partita-presents", () => {
  if (matchMedia("(max-width: 700px)").matches)
    told = told.then(async () => (await loadWithRetry(screen)).setRemoteMode());
});
addEventListener("partita-demoted", () => {
  told = told.then(async () => (await loadWithRetry(screen)).setRemoteMode(false));
});
addEventListener("partita-choose", async () => (await busy(import("./class/lesson-picker.ts"))).choose());

afterPicture(async () => {
  const [{ actions }, { ofRoom }] = await Promise.all([
    import("./app/actions.ts"),
    import("./app/room-bar.ts"),
    import("./app/app.ts"),
    import("./source/socket-source.ts"),
  ]);
  Object.assign(document.querySelector<PartitaApp>("partita-app")!, { actions, ofRoom });
  topBar();
  if (parent !== window) parent.postMessage({ partita: "ready", height: innerHeight }, "*"); // for <partita-embed>
});
