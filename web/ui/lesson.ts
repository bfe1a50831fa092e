import { afterPicture } from "./page/first-paint.ts";
import { topBar } from "./page/top-bar.ts";

afterPicture(async () => {
  await Promise.all([import("./app/app.ts"), import("./learn/lesson.ts")]);
  topBar();
});
