// The script of the home page. It loads the tour instead of the playground's buttons.

import { afterPicture } from "./page/first-paint.ts";
import { topBar } from "./page/top-bar.ts";

afterPicture(async () => {
  await Promise.all([import("./app/app.ts"), import("./app/tour.ts")]);
  topBar();
});
