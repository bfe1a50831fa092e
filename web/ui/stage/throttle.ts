/** Limits how often text is rewritten: frames arrive faster than anybody can read, and each rewrite costs a layout. */
export class Throttle {
  /** The time of the last rewrite, as a value of performance.now(). */
  at = 0;

  constructor(private everyMs: number) {}

  /** Reports whether a rewrite is due, and then counts it as done. `urgent` makes it due at once. */
  due(urgent = false): boolean {
    const now = performance.now();
    if (!urgent && now - this.at < this.everyMs) return false;
    this.at = now;
    return true;
  }
}
