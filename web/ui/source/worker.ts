// The worker that runs the engine for one page: a room for the playground, or a consumer for a seat. The worker
// only forwards packets. All other logic is in Go.

import { To } from "../shared/constants.ts";
import { portLine, socketLine } from "./connection.ts";
import { compileFrom } from "./download.ts";
import type { FromWorker, Start, ToWorker } from "./messages.ts";
import { Socket } from "./socket.ts";
import { Program } from "./worker-program.ts";

declare const self: DedicatedWorkerGlobalScope;

let program: Program | null = null;
let session = 0; // the page's session id, if this worker runs a room
let started = false;
let early: Uint8Array[] = []; // packets that arrived before the program started
let seat: Start | null = null; // the seat's start message; null if this worker runs a room
let socket: Socket | null = null;
// The seat's newest picture, if it has not been sent to the page yet.
let picture: Uint8Array<ArrayBuffer> | null = null;
let credit = true;

function say(message: FromWorker, ...given: Transferable[]): void {
  self.postMessage(message, message instanceof Uint8Array ? [message.buffer as ArrayBuffer] : given);
}

let loaded = 1; // the share of the engine that has arrived, while it downloads
const progress = (share: number): void => say({ loaded: (loaded = share) });

/** If the worker's name is set, it is the engine's URL. The download then begins before the first message. */
const ahead = self.name ? compileFrom(self.name, progress) : null;
// Ignore a failure here: Program.start retries the download and reports the error.
ahead?.catch(() => {});

async function start(message: Start): Promise<void> {
  program = new Program(message.words, drain, (why) => {
    socket?.close();
    say({ fault: why });
  });
  progress(loaded); // the page did not listen before it sent this message
  await program.start(message, ahead, progress);
  if (message.start === "seat") seat = message;
  else session = program.open();
  started = true;
  const waiting = early;
  early = [];
  for (const packet of waiting) receive(packet);
  if (seat && program.isRunning) connect(seat);
  program.run();
}

const receive = (packet: Uint8Array): void => program?.receive(packet, session);
const order = (line: string): string => program!.order(line);

/** Forwards all output packets of the engine to the page or to the socket. */
function drain(): void {
  program!.output((packet) => {
    if (!seat || packet[0] === To.asked) say(packet.slice());
    else if (packet[0] === To.page) picture = packet.slice();
    else if (packet[0] === To.socket) socket?.reconnect();
    else socket?.send(packet.slice());
  }, session);
  sendPicture();
}

/** Sends the seat's newest picture to the page, if the page has drawn the previous picture. */
function sendPicture(): void {
  if (!picture || !credit) return;
  credit = false;
  const packet = picture;
  picture = null;
  say(packet);
}

function connect({ socket: url, words }: Start): void {
  const line = url ? () => socketLine(url) : () => portLine((port) => say({ join: port }, port));
  socket = new Socket(line, words, {
    open: () => {
      say({ online: true, why: "", inMs: 0 });
      order("online");
    },
    packet: receive,
    lost: (why, inMs) => {
      say({ online: false, why, inMs });
      order("offline");
    },
    refused: (why) => program!.end(why),
  });
}

self.addEventListener("online", () => socket?.retry());

self.onmessage = (event: MessageEvent<ToWorker>) => {
  const message = event.data;
  if (message instanceof Uint8Array) {
    if (started) receive(message);
    else early.push(message);
  } else if ("start" in message) void start(message);
  else if ("ping" in message) say(message);
  else if ("order" in message) {
    picture = null; // each picture that follows the answer must show the order's effect
    say({ answer: message.id, text: order(message.order) });
  } else if ("held" in message) program?.setClockPaused(message.held);
  else if ("pull" in message) {
    credit = true;
    sendPicture();
  } else if ("bye" in message) {
    if (seat) order("close");
    socket?.close();
  }
};
