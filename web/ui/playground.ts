import type { PartitaApp } from "./app/app.ts";
import { afterPicture } from "./page/first-paint.ts";
import { topBar } from "./page/top-bar.ts";

afterPicture(async () => {
  const [{ actions }] = await Promise.all([import("./app/actions.ts"), import("./app/app.ts")]);
  document.querySelector<PartitaApp>("partita-app")!.actions = actions;
  topBar();
});
