import type { PartitaApp } from "./app/app.ts";
import { afterPicture } from "./page/first-paint.ts";
import { saveDrawer } from "./page/preferences.ts";
import { topBar } from "./page/top-bar.ts";

// The link "Terminal" in the menu of other pages leads here. The app opens the panel that is saved.
if (location.hash === "#terminal") {
  saveDrawer("console");
  history.replaceState(null, "", location.pathname + location.search);
}

afterPicture(async () => {
  const [{ actions }] = await Promise.all([import("./app/actions.ts"), import("./app/app.ts")]);
  document.querySelector<PartitaApp>("partita-app")!.actions = actions;
  topBar();
});
