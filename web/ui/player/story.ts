// The player of a script's steps. The room plays them (engine/room/story.go), so each button runs a line.

import { html, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import type { Frame } from "../source/frame.ts";
import { type Move, type PartitaPlayer, playsByItself } from "./player.ts";

/** Reports whether the reader has nothing more to watch: the last picture stands, or the run has left its story. */
export const hasEnded = ({ story }: Frame): boolean =>
  story.left || (story.step === story.captions.length && !story.moves);

/** Renders the player for a frame that has steps. */
export function storyPlayer(frame: Frame, run: (lines: string) => unknown): TemplateResult {
  const { captions, step, moves, left } = frame.story;
  const goTo = (number: number): Move => ({
    label: captions[number - 1],
    go: number >= 1 && number <= captions.length ? () => run(`story go ${number}`) : null,
  });
  let next: Move = { go: goTo(moves ? step : step + 1).go };
  if (next.go && !left && playsByItself()) next = { go: () => run("story next") };
  const story = {
    steps: captions.map((_, i) => goTo(i + 1)),
    current: Math.max(0, step - 1),
    stayMs: 0,
    back: goTo(left ? step : step - 1),
    next,
  };
  const toggle = ({ target }: Event): void => {
    if (!(target as PartitaPlayer).playing) run("pause");
    else run(hasEnded(frame) && !left ? "story go 0\nplay" : "play");
  };
  return html`<partita-player .story=${story} .playing=${live(!frame.paused)} @playing=${toggle}></partita-player>`;
}
