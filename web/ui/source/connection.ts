// A Line is one connection to a live room. It is either a WebSocket to a server, or a MessagePort to the worker
// that a browser's tabs share. Both kinds have the same method and field names as WebSocket.

import type { LineState } from "./messages.ts";

export interface Line {
  onopen: ((event?: never) => void) | null;
  onmessage: ((event: { data: unknown }) => void) | null;
  onclose: ((event: { code: number; reason: string }) => void) | null;
  /**
   * 1 while the connection is open. Check this value before calling send(), because a closed WebSocket changes the
   * value before onclose fires.
   */
  readonly readyState: number;
  send(packet: Uint8Array<ArrayBuffer>): void;
  close(code?: number): void;
}

/** Opens a WebSocket connection to a room on a server. */
export function socketLine(url: string): Line {
  const socket = new WebSocket(url);
  socket.binaryType = "arraybuffer";
  return socket as Line;
}

/** The close event for a connection that ended without a close frame (RFC 6455, section 7.4.1). */
const lost = { code: 1006, reason: "" };

/**
 * Opens a connection to the room that the tabs share. The callback `join` must pass the channel's other port to
 * the shared worker.
 */
export function portLine(join: (port: MessagePort) => void): Line {
  const { port1, port2 } = new MessageChannel();
  const line: Line = {
    onopen: null,
    onmessage: null,
    onclose: null,
    readyState: 1,
    send: (packet) => port1.postMessage(packet),
    close: () => port1.postMessage(null),
  };
  const end = (event: typeof lost): void => {
    port1.close();
    line.onclose?.(event);
    line.onclose = null;
  };
  port1.onmessage = ({ data }: MessageEvent<ArrayBuffer | LineState>) => {
    if (data instanceof ArrayBuffer) line.onmessage?.({ data });
    else if ("code" in data) end(data);
    else {
      line.onopen?.();
      // The worker holds this lock while it runs. So this request is granted only if the tab that hosts the worker
      // has crashed.
      void navigator.locks?.request(data.lock, { mode: "shared" }, () => end(lost));
    }
  };
  join(port2);
  return line;
}
