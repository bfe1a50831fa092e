import type { Session } from "../source/session.ts";

/** Returns the page's session, which runs script lines in the room and delivers its frames. */
export const pageSession = (): Session =>
  document.querySelector<HTMLElement & { session: Session }>("partita-app")!.session;
