// The script of the start page for a new visitor. It loads the tour instead of the playground's buttons, which the
// app loads after the first frame.

import { afterPicture } from "./page/first-paint.ts";
import { topBar } from "./page/top-bar.ts";

afterPicture(async () => {
  await Promise.all([import("./app/app.ts"), import("./app/tour.ts")]);
  topBar();
});
