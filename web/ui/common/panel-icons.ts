import { icon, stroke } from "./icons.ts";

/** The icons that a page does not need for its first picture. */
export const panelIcons = {
  close: () => icon(stroke("M4 4l8 8M12 4l-8 8")),
  out: () => icon(stroke("M6.5 3.5h-3v9h9v-3M9 3.5h3.5V7M12.5 3.5L7.5 8.5"), 13),
  plus: () => icon(stroke("M8 3.5v9M3.5 8h9")),
};
