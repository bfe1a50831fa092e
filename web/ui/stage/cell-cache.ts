import type { Sprites } from "./sprites.ts";

/** The number of extra slots for cells that are sliding into or out of view. */
const spare = 3;
/** If a row scrolls by more than this fraction of its width between two draws, caching its cells does not pay off. */
const fastFrom = 1 / 12;

/**
 * An offscreen cache of the cells of one row. Between two draws most cells only move left, so the cache is copied
 * to the stage as one image, and only changed cells are redrawn.
 *
 * The cache is a ring buffer with a slot for each visible offset. A slot stores the cell's appearance, not its
 * offset, so the cache stays correct after a jump in time. A row that is drawn only once allocates no cache.
 */
export class Strip {
  private ctx: CanvasRenderingContext2D | null = null; // the offscreen canvas, created at first use
  private looks: number[] = []; // the appearance of the cell in each slot (see lookOf)
  private places: number;
  private pitch: number; // the distance from one cell to the next, in device pixels
  private from = NaN; // the first offset of the previous draw

  constructor(
    private sprites: Sprites,
    private cellW: number, // the cell's width including its gap, in CSS pixels
    width: number, // the width of the row
  ) {
    this.places = Math.ceil(width / cellW) + spare;
    this.pitch = Math.max(1, Math.round(cellW * sprites.ratio));
  }

  /** Draws a cell for each entry of `looks`. The first cell has the offset `from` and is drawn at x. */
  draw(ctx: CanvasRenderingContext2D, from: number, looks: number[], x: number, y: number): void {
    const { sprites, places, cellW, pitch } = this;
    const slow = Math.abs(from - this.from) <= places * fastFrom;
    this.from = from;
    if (!slow) {
      for (let i = 0; i < looks.length; i++) sprites.draw(ctx, looks[i]!, x + i * cellW, y);
      return;
    }
    const { canvas } = this.updateSlots(from, looks);
    const high = canvas.height / sprites.ratio;
    for (let i = 0, n = 0; i < looks.length; i += n) {
      const place = (from + i) % places;
      // Copy at most up to the end of the ring buffer.
      n = Math.min(looks.length - i, places - place);
      ctx.drawImage(canvas, place * pitch, 0, n * pitch, canvas.height, x + i * cellW, y, n * cellW, high);
    }
  }

  /** Redraws the slots of the cache whose appearance has changed. */
  private updateSlots(from: number, looks: number[]): CanvasRenderingContext2D {
    const ctx = (this.ctx ??= this.make());
    for (let i = 0; i < looks.length; i++) {
      const place = (from + i) % this.places;
      const look = looks[i]!;
      if (this.looks[place] === look) continue;
      this.looks[place] = look;
      ctx.clearRect(place * this.pitch, 0, this.pitch, ctx.canvas.height);
      ctx.drawImage(this.sprites.of(look), place * this.pitch, 0);
    }
    return ctx;
  }

  private make(): CanvasRenderingContext2D {
    const canvas = document.createElement("canvas");
    canvas.width = this.places * this.pitch;
    canvas.height = this.sprites.pixelsHigh;
    return canvas.getContext("2d")!;
  }
}
