import { html, nothing, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import { words } from "../lang/group-view.ts";
import { words as player } from "../lang/player.ts";
import { type Move, type PartitaPlayer, playsByItself, type Story } from "../player/player.ts";
import { type Action, ActionKind, type Stage } from "../source/frame.ts";
import type { Session } from "../source/session.ts";
import type { PartitaStage } from "../stage/stage.ts";

/** Next runs a line only after the button has offered it for this time, in ms. So a double press runs one line. */
const offerMs = 700;

/**
 * Gives the player its story: the steps of a replay, or on a projector the talk that Go leads
 * (engine/explain/stage/group_talk.go).
 */
export class Playback {
  /** Whether the picture of the present stands still, while the room goes on. */
  isHeld = false;
  private replayPlays = false;
  private replayed = 0; // the number of the rebalance in the replay; 0: the picture is no replay
  private offered = ""; // the lines that the button Next offers; empty: it runs none
  private offerTimer: ReturnType<typeof setTimeout> | null = null; // set while that offer is new

  constructor(
    private host: PartitaStage,
    private page: { readonly session: Session | null },
  ) {}

  /** Holds the picture of the present, or lets it go on. */
  hold(held: boolean): void {
    if (held === this.isHeld) return;
    this.isHeld = held;
    this.host.still = held; // the buttons on the picture would act on a state that has passed
    if (!held) this.page.session?.refresh();
  }

  private setPlaying = ({ target }: Event): void => {
    const { playing } = target as PartitaPlayer;
    if (this.replayed) this.replayPlays = playing;
    else this.hold(!playing);
  };

  /** Stops a replay that plays by itself. */
  pauseReplay(): void {
    this.replayPlays = false;
    this.host.requestUpdate();
  }

  private replay({ rebalance, step, steps, stepMs }: Stage): Story {
    const moves = Array.from({ length: steps }, (_, i) => ({
      go: () => this.host.show(`replay:${rebalance}:${i + 1}`),
    }));
    const next = { label: player.next, go: moves[step]?.go ?? null };
    return { steps: moves, current: step - 1, stayMs: stepMs, next };
  }

  /** Returns the move of an action. It ends a pause. */
  private move = (action: Action): Move => {
    const go = (): void => {
      // While the page waits for a frame, the line can be the one that has just run.
      if (action.kind === ActionKind.run && this.page.session?.isBusy) return;
      this.hold(false);
      void this.host.press(action);
    };
    return { label: action.label, go: action.value ? go : null };
  };

  /** Notes the lines that the button Next offers, and reports whether the user has had no time to read the offer. */
  private isNewOffer(lines: string): boolean {
    if (lines !== this.offered) {
      this.offered = lines;
      clearTimeout(this.offerTimer ?? undefined);
      this.offerTimer = setTimeout(() => {
        this.offerTimer = null;
        this.host.requestUpdate();
      }, offerMs);
    }
    return lines !== "" && this.offerTimer !== null;
  }

  /** Returns the move of the button Next. In a replay or a comparison, a guest gets the way back instead of a line. */
  private next({ talk: { next, stops }, rebalance }: Stage): Move {
    const isAllowed = this.host.allows(next);
    const returns = rebalance ? !isAllowed : this.isHeld;
    const isNew = this.isNewOffer(next.kind === ActionKind.run && !returns ? next.value : "");
    if (returns) return { label: words.nextBackToNow, go: this.backToNow };
    if (stops.length === 0) return { go: null };
    if (!isAllowed) return { label: words.waitsForPresenter, go: null };
    return isNew ? { label: next.label, go: null } : this.move(next);
  }

  private backToNow = (): void => {
    this.hold(false);
    if (this.host.layout?.rebalance) this.host.show("topic");
  };

  private talk(stage: Stage): Story {
    const { stops, stop, back } = stage.talk;
    const story = stage.steps
      ? this.replay(stage)
      : { steps: stops.map(this.move), current: stop, stayMs: 0 };
    return { ...story, back: this.move(back), next: this.next(stage) };
  }

  /** Renders the player, if the picture has steps or is on a projector. */
  render(stage: Stage, isProjected: boolean): TemplateResult | typeof nothing {
    const replayed = stage.steps ? stage.rebalance : 0;
    if (replayed !== this.replayed) this.replayPlays = !isProjected && playsByItself();
    this.replayed = replayed;
    if (!replayed && !isProjected) return nothing;
    return html`<partita-player .story=${isProjected ? this.talk(stage) : this.replay(stage)}
      .playing=${live(replayed ? this.replayPlays : !this.isHeld)} @playing=${this.setPlaying}></partita-player>`;
  }
}
