/** One recorded canvas call: the method, its arguments, and the colours and font at that time. */
export interface Drawn {
  method: string;
  args: unknown[];
  fillStyle: string;
  strokeStyle: string;
  font: string;
}

/** The width of a character, as a fraction of the font size. */
const letterWidth = 0.6;

const contexts = new WeakMap<HTMLCanvasElement, { ctx: CanvasRenderingContext2D; drawn: Drawn[] }>();

/** Returns a fake 2D context for a canvas. The context records all drawing calls. */
export function contextOf(canvas: HTMLCanvasElement): CanvasRenderingContext2D {
  const known = contexts.get(canvas);
  if (known) return known.ctx;
  const drawn: Drawn[] = [];
  const saved: Record<string, unknown>[] = [];
  let style: Record<string, unknown> = { fillStyle: "", strokeStyle: "", font: "10px sans", globalAlpha: 1 };
  const own: Record<string, unknown> = {
    canvas,
    save: () => saved.push({ ...style }),
    restore: () => void (style = saved.pop() ?? style),
    measureText: (text: string) => ({
      width:
        text.length * letterWidth * (parseFloat(/([\d.]+)px/.exec(String(style["font"]))?.[1] ?? "10") || 10),
    }),
  };
  const ctx = new Proxy(own, {
    get: (_, name: string) =>
      own[name] ??
      style[name] ??
      ((...args: unknown[]) => {
        const { fillStyle, strokeStyle, font } = style as Record<string, string>;
        drawn.push({ method: name, args, fillStyle: fillStyle!, strokeStyle: strokeStyle!, font: font! });
      }),
    set: (_, name: string, value) => {
      style[name] = value;
      return true;
    },
  }) as unknown as CanvasRenderingContext2D;
  contexts.set(canvas, { ctx, drawn });
  return ctx;
}

/** Returns and clears the recorded drawing calls of a canvas, oldest first. */
export function drawnOn(canvas: HTMLCanvasElement): Drawn[] {
  contextOf(canvas);
  return contexts.get(canvas)!.drawn.splice(0);
}

/** Returns the texts of the fillText calls in a list of drawing calls. */
export const textsOf = (drawn: Drawn[]): string[] =>
  drawn.filter((d) => d.method === "fillText").map((d) => String(d.args[0]));
