import { addStyles } from "./add-styles.ts";
import css from "./notice.lazy.css";

const shownMs = 4000;

/** Confirms an action for a few seconds. The notice takes no space and no clicks, so all buttons stay usable. */
export function showNotice(text: string): void {
  addStyles(css);
  document.querySelector(".short-notice")?.remove();
  const notice = document.createElement("p");
  notice.className = "short-notice";
  notice.role = "alert"; // a screen reader does not announce a new element with the role "status"
  notice.textContent = text;
  document.body.append(notice);
  setTimeout(() => notice.remove(), shownMs);
}
