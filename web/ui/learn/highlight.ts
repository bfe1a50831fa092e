// A goal's condition can name a topic, partition, group, member or broker. This file highlights that object on the
// stage. Each stage element has a data attribute with the name that scripts use for it.

/** How long the highlight lasts after a goal is reached, in ms. */
const newsMs = 2500;

/**
 * Returns the possible object names in a condition such as "expect key orders truck-1 0". These are all words
 * except the first two. The result also has the first and last name joined ("orders-0"), because a partition may
 * be written as two words.
 */
export function namesIn(condition: string): string[] {
  const names = condition
    .split(/[ ,]/)
    .slice(2)
    .filter((word) => !/[="]/.test(word));
  return [...names, `${names[0]}-${names[names.length - 1]}`];
}

/** Returns a CSS selector for the stage elements with a name. For a group, it also selects the members. */
function elementsOf(name: string): string {
  const text = CSS.escape(name);
  return `[data-name="${text}"], [data-thing^="${text} "], [data-thing$=" ${text}"]`;
}

/** Manages the highlighted elements of a stage. */
export class Lights {
  private pointed: string[] = [];
  private news: string[] = [];
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private stage: Element) {}

  /**
   * Highlights the objects that a goal's condition names, while the pointer is over that goal. An empty condition
   * clears the highlight.
   */
  point(condition = ""): void {
    this.pointed = namesIn(condition);
    this.draw();
  }

  /**
   * Briefly highlights the objects that these conditions name. It is called when their goals have just been
   * reached.
   */
  flash(conditions: string[]): void {
    clearTimeout(this.timer);
    this.news = conditions.flatMap(namesIn);
    this.draw();
    this.timer = setTimeout(() => {
      this.news = [];
      this.draw();
    }, newsMs);
  }

  /** Applies the highlights. Call it after each frame, because the stage recreates its elements. */
  draw(): void {
    const names = [...this.pointed, ...this.news];
    const lit = new Set(names.length > 0 ? this.stage.querySelectorAll(names.map(elementsOf).join()) : []);
    for (const old of this.stage.querySelectorAll("[data-lit]"))
      if (!lit.has(old)) old.removeAttribute("data-lit");
    for (const element of lit) element.setAttribute("data-lit", this.news.length > 0 ? "reached" : "");
  }
}
