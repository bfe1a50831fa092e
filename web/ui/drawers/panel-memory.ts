/** Caches the items of earlier frames, so that items in the future stay visible after the user seeks back. */
export class Memory<T> {
  private seen: T[] = [];

  constructor(
    private most: number,
    private key: (item: T) => string,
    private when: (item: T) => number,
  ) {}

  /**
   * Merges a frame's list (oldest first) into the cache and returns all items. Cached items that are older than
   * the list or later than now are kept. Other cached items that the list lacks are dropped, because they did not
   * happen in this timeline.
   */
  merge(list: T[], now: number): T[] {
    const here = new Set(list.map(this.key));
    const from = list.length > 0 ? this.when(list[0]!) : -Infinity;
    const kept = this.seen.filter(
      (item) =>
        !here.has(this.key(item)) && (this.when(item) > now || (this.when(item) < from && list.length > 0)),
    );
    const keys = list.map(this.key);
    const once = list.filter((_, i) => keys.indexOf(keys[i]!) === i);
    this.seen = [...kept, ...once].sort((a, b) => this.when(a) - this.when(b)).slice(-this.most);
    return this.seen;
  }

  clear(): void {
    this.seen = [];
  }
}
