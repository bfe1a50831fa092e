/**
 * Caches the items of the frames received so far. When the user seeks back in time, items from later times then
 * stay visible.
 */
export class Memory<T> {
  private seen: T[] = [];

  constructor(
    private maxItems: number,
    private key: (item: T) => string,
    private when: (item: T) => number,
  ) {}

  /**
   * Merges a frame's list (oldest first) into the cache and returns all items. A cached item that is missing from
   * the list is kept only if it is older than the list's first item, or later than the time `now`. Other missing
   * items are dropped, because they did not happen in this timeline.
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
    this.seen = [...kept, ...once].sort((a, b) => this.when(a) - this.when(b)).slice(-this.maxItems);
    return this.seen;
  }

  clear(): void {
    this.seen = [];
  }
}
