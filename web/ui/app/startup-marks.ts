import type { Frame } from "../source/frame.ts";

/**
 * Sets performance marks for measuring page startup: at the first frame, at the first movement on the stage, and
 * when the simulated time first advances.
 */
export class StartMarks {
  private first = -1; // time of the first frame
  moved = false; // whether anything on the stage has moved yet

  note(frame: Frame, moves: boolean): void {
    if (this.first === Infinity) return;
    if (this.first < 0) {
      this.first = frame.time;
      performance.mark("partita-first-frame");
      return;
    }
    const later = frame.time > this.first;
    if (!this.moved && (later || moves)) {
      this.moved = true;
      performance.mark("partita-moving");
    }
    if (later) {
      this.first = Infinity;
      performance.mark("partita-running");
    }
  }
}
