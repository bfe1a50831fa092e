// The layout of a slide, in inches. The PowerPoint file and its preview both use it.

export interface Box {
  x: number;
  y: number;
  w: number;
  h: number;
}

/** A slide of 16:9, and the places of its texts. */
export const slide = {
  w: 40 / 3,
  h: 7.5,
  caption: { x: 0.6, y: 0.3, w: 12.13, h: 1.1 },
  detail: { x: 0.6, y: 1.35, w: 12.13, h: 0.65 },
  footer: { x: 0.6, y: 7, w: 11, h: 0.35 },
  number: { x: 12.4, y: 7, w: 0.5, h: 0.35 },
};

/** The sizes of the texts, in points. A long caption is smaller, so that it fits its place. */
export const points = {
  caption: (text: string): number => (text.length > 170 ? 18 : text.length > 110 ? 22 : 28),
  detail: 16,
  footer: 12,
};

/** Returns the largest place for a picture of the given size. */
export function pictureBox(size: { width: number; height: number }, hasDetail: boolean): Box {
  const ratio = size.width / size.height;
  const above = hasDetail ? slide.detail : slide.caption;
  const top = above.y + above.h;
  const room = slide.footer.y - top;
  const h = Math.min(room, (slide.w - 0.8) / ratio);
  return { x: (slide.w - h * ratio) / 2, y: top + (room - h) / 2, w: h * ratio, h };
}
