import { hasSteps, headerOf } from "../common/script-header.ts";
import { wordsIn } from "../lang/embed.ts";
import { expectedHeight, usualHeight } from "../stage/figure-height.ts";
import { lookAt, watchLook } from "./host-theme.ts";
import { linesOutside } from "./lines.ts";
import type { FromFigure, PageKey, ToFigure } from "./messages.ts";
import { watchPicture } from "./picture.ts";
import { drawNext, queueForPrint } from "./print.ts";
import { home, usual } from "./script-url.ts";
import { sheetOf } from "./sheet.ts";
import { slidesForPrint } from "./slides.ts";
import type { PartitaEmbedElement, PartitaResult, PartitaState } from "./types.d.ts";

/** If a loaded iframe sends no message within this time, in ms, the element shows the script as text. */
const patienceMs = 15_000;
/** The height of a figure whose script failed. Such a figure shows only a short error message. */
const brokenHeight = "11rem";

/**
 * The iframe's style. The iframe is not in the shadow DOM, so that other figures can find it (see
 * source/compiled.ts).
 */
const frameCss = "display: block; width: 100%; height: 100%; max-width: none; margin: 0; border: 0";

/** The scale factor for printing. Paper is narrower than a window, so the figure is scaled down instead of cut off. */
const shrunk = "min(1, tan(atan2(100cqw, var(--width))))";

/**
 * The styles of the shadow DOM. They show the iframe, or the script as text if the iframe fails, and handle
 * printing.
 */
const css = `
:host { position: relative; display: block; margin: 1.5em 0; }
:host([hidden]) { display: none; }
div:not(.wrong, .text) { height: 100%; }
.text { display: none; white-space: pre-line; overflow: auto; }
:is(.wrong, .late) .text { display: block; }
.wrong slot[name] { display: none; }
slot[name="picture"] { display: block; position: absolute; inset: 0 0 2.75rem; overflow: hidden; pointer-events: none; }
.drawn slot[name="picture"] { display: none !important; }
p { margin: 0 0 0.5em; }
p:empty, .unseen, .sheet { display: none; }
@media print {
  :host { height: auto !important; }
  :host > div:not(:has(> .sheet)) { break-inside: avoid; }
  .drawn { container-type: inline-size; height: auto !important; }
  .drawn slot[name] { display: block; height: calc(var(--height) * ${shrunk}); }
  .drawn ::slotted([slot]) { width: var(--width) !important; height: var(--height) !important; transform: scale(${shrunk}); transform-origin: 0 0; }
  div:not(.drawn) slot[name] { display: none; }
  div:not(.drawn, .wrong) slot[name="picture"] { display: block; position: static; }
  div:not(.drawn, .wrong) .unseen { display: block; }
  .drawn > .sheet { display: block; }
  .drawn:has(> .sheet) slot[name] { display: none; }
}`;

/** Returns text without the indentation that all its lines share. */
function dedent(text: string): string {
  const lines = text.split("\n");
  const indents = lines.filter((line) => line.trim()).map((line) => line.search(/\S/));
  return lines
    .map((line) => line.slice(Math.min(...indents)))
    .join("\n")
    .trim();
}

/**
 * Matches the element content "lesson NAME". The element then embeds a lesson instead of a script. The lesson
 * comes from the site that serves embed.js.
 */
const lesson = /^\s*lesson ([a-z0-9-]+)\s*$/;
/** Matches the content "room". The element then embeds a live room, in which the reader opens real tabs. */
const room = /^\s*room\s*$/;
/** Matches content that is a link to a run, as the playground's Share button creates it. */
const linked = /^\s*(\w+:\/\/\S+#\S+)\s*$/;
/** The height of an embedded lesson, in pixels. It includes the lesson's text beside or below the stage. */
const lessonHeight = 660;

const asked = { run: 0 }; // the last request id; all figures of the page share this counter

/** The <partita-embed> element. Its text is a script, which runs in an iframe from the same site as embed.js. */
export class PartitaEmbed extends HTMLElement implements PartitaEmbedElement {
  static observedAttributes = ["height", "theme"];

  private body = document.createElement("div");
  private note = document.createElement("p");
  private unseen = document.createElement("p"); // the text that is printed if the figure has not been drawn
  private frame: HTMLIFrameElement | null = null;
  private waiting = new Map<number, (answer: never) => void>();
  private loaded!: () => void;
  private there = this.newLoadPromise(); // resolves when the iframe has loaded and can receive messages
  private liked = 0; // the figure's preferred height in pixels; 0 until the figure reports it
  private likedAt = 0; // the element's width when the figure reported its preferred height
  private unwatch = (): void => {};
  private timer = 0;
  private heard = false; // true once the iframe has sent a message

  constructor() {
    super();
    const sheet = new CSSStyleSheet(); // allowed even if the content security policy forbids inline styles
    sheet.replaceSync(css);
    const root = this.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [sheet];
    const text = document.createElement("div");
    text.className = "text";
    text.append(document.createElement("slot"));
    const place = document.createElement("slot");
    place.name = "figure";
    this.unseen.className = "unseen";
    const picture = document.createElement("slot");
    picture.name = "picture";
    this.body.append(this.note, text, place, picture, this.unseen);
    root.append(this.body);
  }

  connectedCallback(): void {
    addEventListener("message", this.handleMessage);
    addEventListener("beforeprint", this.measure);
    document.addEventListener("securitypolicyviolation", this.handlePolicyViolation);
    this.unwatch = watchLook(this.sendLook);
    void this.open();
  }

  disconnectedCallback(): void {
    removeEventListener("message", this.handleMessage);
    removeEventListener("beforeprint", this.measure);
    document.removeEventListener("securitypolicyviolation", this.handlePolicyViolation);
    this.unwatch();
    clearTimeout(this.timer);
    this.frame?.remove();
    this.frame = null;
    this.body.querySelector(".sheet")?.remove();
    this.heard = false;
    this.body.className = "";
    this.there = this.newLoadPromise();
  }

  attributeChangedCallback(): void {
    this.size();
    this.sendLook();
  }

  run(line: string): Promise<PartitaResult> {
    return this.ask({ partita: "run", line, id: 0 });
  }

  reset(): Promise<PartitaResult> {
    return this.ask({ partita: "reset", id: 0 });
  }

  state(): Promise<PartitaState> {
    return this.ask({ partita: "state", id: 0 });
  }

  private newLoadPromise(): Promise<void> {
    return new Promise((resolve) => (this.loaded = resolve));
  }

  /** Returns an attribute of this element, or else the default from the data attributes of the script tag. */
  private attributeOrDefault(name: string): string | null {
    return this.getAttribute(name) ?? usual[name] ?? null;
  }

  private get language(): string {
    return (
      this.attributeOrDefault("lang") ??
      this.closest("[lang]")?.getAttribute("lang") ??
      document.documentElement.lang
    );
  }

  private get words(): ReturnType<typeof wordsIn> {
    return wordsIn(this.language);
  }

  private async open(): Promise<void> {
    if (!this.textContent!.trim()) this.append(...linesOutside(this));
    this.size();
    if (!this.attributeOrDefault("src") && !this.textContent!.trim()) return this.fail(this.words.empty);
    this.unseen.textContent = this.words.unseen(location.href);
    let script: string;
    try {
      script = await this.script();
    } catch (error) {
      return this.fail(
        this.words.noFile(
          this.attributeOrDefault("src") ?? "",
          error instanceof Error ? error.message : String(error),
        ),
      );
    }
    if (!this.isConnected || this.frame) return;
    const { theme, paper } = lookAt(this, this.attributeOrDefault("theme"));
    const query = new URLSearchParams({ theme });
    if (paper) query.set("paper", paper);
    if (origin !== "null") query.set("origin", origin);
    if (/^ko\b/i.test(this.language)) query.set("lang", "ko");
    const taught = lesson.exec(this.textContent!)?.[1];
    for (const name of ["show", "start", "engine"])
      if (this.attributeOrDefault(name)) query.set(name, this.attributeOrDefault(name)!);
    const buttons = this.attributeOrDefault("buttons"); // an empty value means no buttons
    if (buttons !== null) query.set("buttons", buttons);
    const frame = document.createElement("iframe");
    frame.title = this.title || headerOf(this.textContent!).title || this.words.figure;
    frame.loading = "lazy";
    frame.slot = "figure";
    frame.style.cssText = frameCss;
    frame.allow = "clipboard-write";
    const extension = query.has("lang") ? ".ko.html" : ".html";
    if (room.test(this.textContent!)) frame.src = `${home}embed-room${extension}#start`;
    else
      frame.src = taught
        ? `${home}learn/${taught}${extension}?${query}`
        : `${home}embed.html?${query}${script}`;
    frame.addEventListener("load", () => {
      this.loaded();
      // On a timeout the iframe stays visible: it may only be slow, and a hidden iframe would never start.
      if (!this.heard)
        this.timer = window.setTimeout(() => this.fail(this.words.silent(home), "late"), patienceMs);
    });
    void Promise.all([watchPicture(this), this.there]).then(([since]) =>
      this.post({ partita: "picture", since }),
    );
    this.frame = frame;
    this.append(frame);
    if (!room.test(this.textContent!))
      queueForPrint(this, hasSteps(this.textContent!) || script.includes("caption"));
  }

  /** Loads the figure even if the user has not scrolled to it, so that it can be printed. */
  async drawAhead(): Promise<void> {
    await this.state();
    if (!this.body.className) this.body.className = "drawn";
  }

  /**
   * Returns the URL fragment that carries the script. The script comes from a link to a run, a file, or the
   * element's text.
   */
  private async script(): Promise<string> {
    const src = this.attributeOrDefault("src") ?? linked.exec(this.textContent!)?.[1];
    if (src?.includes("#")) return src.slice(src.indexOf("#"));
    let text = dedent(this.textContent ?? "");
    if (src) {
      const answer = await fetch(src);
      if (!answer.ok) throw new Error(String(answer.status));
      text = (await answer.text()).replace(/^ {4}.*$/gm, ""); // remove the output lines that were saved in the file
    }
    return `#script=${encodeURIComponent(text)}`;
  }

  /**
   * Sets the element's height from the height attribute: a number of pixels, a CSS length, or "auto". With "auto",
   * the height always follows the figure's preferred height. Without the attribute, the height follows from the
   * script and stays fixed, so that the page does not jump while the user reads.
   */
  private size(): void {
    const height = this.attributeOrDefault("height") ?? String(this.defaultHeight());
    const length =
      height === "auto" ? `${this.liked || usualHeight}px` : /^\d+$/.test(height) ? `${height}px` : height;
    this.style.height = length;
    this.style.setProperty("--height", length);
  }

  private defaultHeight(): number {
    if (lesson.test(this.textContent!) || room.test(this.textContent!)) return lessonHeight;
    return expectedHeight(this.textContent!, this.clientWidth);
  }

  private measure = (): void => this.style.setProperty("--width", `${this.clientWidth}px`);

  /** Sends the page's current theme and background colour to the figure. */
  private sendLook = (): void => {
    if (this.frame) this.post({ partita: "look", ...lookAt(this, this.attributeOrDefault("theme")) });
  };

  private post(message: ToFigure): void {
    this.frame?.contentWindow?.postMessage(message, "*"); // "*" because a sandboxed iframe has no origin
  }

  private async ask<T>(message: Extract<ToFigure, { id: number }>): Promise<T> {
    if (this.frame) this.frame.loading = "eager"; // load the iframe even if it has never been in view
    await this.there;
    const id = ++asked.run;
    return new Promise<T>((resolve) => {
      this.waiting.set(id, resolve);
      this.post({ ...message, id });
    });
  }

  private handleMessage = (event: MessageEvent<FromFigure | null>): void => {
    const { data } = event;
    if (!this.frame || event.source !== this.frame.contentWindow || !data?.partita) return;
    clearTimeout(this.timer);
    this.heard = true;
    if (data.partita === "answer") {
      this.waiting.get(data.id)?.(data.answer as never);
      this.waiting.delete(data.id);
      return;
    }
    if (data.partita === "stills") {
      this.keepStills(sheetOf(data.title, data.stills));
      return;
    }
    if (data.partita === "key") {
      this.press(data);
      return;
    }
    if (data.partita === "height") {
      if (this.attributeOrDefault("height") !== "auto" && this.likedAt === this.clientWidth) return;
      this.liked = data.height;
      this.likedAt = this.clientWidth;
      this.size();
      return;
    }
    if (this.body.className === "late") {
      this.body.className = "";
      this.note.textContent = "";
      this.size();
    }
    if (data.partita === "loading") return;
    if (data.partita === "error") this.querySelector("[slot=picture]")?.remove(); // it would cover the error
    if (data.partita === "ready") {
      this.body.className = "drawn";
      this.note.textContent = "";
      this.sendLook(); // the page's theme may have changed while the figure loaded
      drawNext();
    }
    if (data.partita === "error" && this.body.className !== "drawn") this.style.height = brokenHeight;
    const { partita, ...detail } = data;
    this.dispatchEvent(new CustomEvent(`partita-${partita}`, { detail, bubbles: true, composed: true }));
  };

  /** Prints a sheet in place of the figure. A slide has no room for it, and a page's policy can block its images. */
  private keepStills(sheet: HTMLElement): void {
    if (slidesForPrint) return;
    sheet.querySelector("img")?.addEventListener("load", () => {
      this.body.querySelector(".sheet")?.remove();
      this.body.append(sheet);
    });
  }

  /**
   * Passes a key press that the figure does not use on to the embedding page, for example PageDown in a slide
   * deck.
   */
  private press({ key, code, keyCode, shiftKey }: PageKey): void {
    const how = { key, code, keyCode, shiftKey, bubbles: true, composed: true, cancelable: true };
    this.dispatchEvent(new KeyboardEvent("keydown", how));
    this.dispatchEvent(new KeyboardEvent("keyup", how));
  }

  /** Shows an error if the page's content security policy has blocked the iframe. */
  private handlePolicyViolation = (event: SecurityPolicyViolationEvent): void => {
    if (
      this.frame &&
      /frame|child|default/.test(event.effectiveDirective) &&
      home.startsWith(event.blockedURI)
    )
      this.fail(this.words.blocked(new URL(home).origin));
  };

  /** Shows an error message and the script as plain text, and dispatches a partita-error event. */
  private fail(why: string, how = "wrong"): void {
    clearTimeout(this.timer);
    this.note.textContent = why;
    this.body.className = how;
    this.style.height = "auto";
    this.dispatchEvent(
      new CustomEvent("partita-error", { detail: { text: why }, bubbles: true, composed: true }),
    );
  }
}
