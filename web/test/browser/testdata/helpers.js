// Helper functions for the JavaScript expressions in tests. They find elements as a user does: by visibility and
// by label. They read only the document, and never a field of the page's own objects.
addEventListener("beforeunload", () => (partitaTest.isLeaving = true));
addEventListener("pageshow", () => (partitaTest.isLeaving = false));

globalThis.partitaTest = {
  // Resolves when the browser has painted its next frame.
  painted() {
    return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  },

  // Reports whether a document has drawn the result of every action; see web/ui/source/busy.ts. The browser tells a
  // page of a new size only with its next frame, so this waits for that frame. A page that is leaving is never drawn.
  async isDrawn(root = document) {
    await this.painted();
    return !this.isLeaving && root.readyState === "complete" && !root.documentElement.hasAttribute("data-busy");
  },

  shown(element) {
    const box = element.getBoundingClientRect();
    return box.width > 0 && box.height > 0 && getComputedStyle(element).visibility === "visible"
      && !element.closest("details:not([open]) > :not(summary)");
  },

  // Returns an element's name: its label if it has one, otherwise its text.
  name(element) {
    const label = element.getAttribute("aria-label") ?? element.labels?.[0]?.innerText ?? element.innerText ?? element.textContent;
    return (label ?? "").replace(/\s+/g, " ").trim();
  },

  text(element) {
    return element?.textContent ?? "";
  },

  find(selector, name = "", root = document) {
    const all = [...root.querySelectorAll(selector)].filter((e) => this.shown(e));
    return all.find((e) => this.name(e) === name) ?? all.find((e) => this.name(e).includes(name)) ?? null;
  },

  // Returns the document of the n-th iframe, which must have the page's origin.
  inFrame(n) {
    return document.querySelectorAll("iframe")[n].contentDocument;
  },

  // Scrolls the element into view and returns its center. Returns null if the element moves during the next frame.
  async still(element) {
    element.scrollIntoView({ block: "center", inline: "nearest", behavior: "instant" });
    const at = this.middle(element);
    await this.painted();
    return String(this.middle(element)) === String(at) ? at : null;
  },

  // Reports whether an element can be clicked now, and stores the point for the click. If the element has moved when
  // the click arrives, the page does not get that click, and missed stays true.
  async aim(selector, name) {
    const element = this.find(selector, name);
    if (!element || element.disabled || getComputedStyle(element).pointerEvents === "none") return false;
    this.point = await this.still(element);
    const hit = this.point && document.elementFromPoint(...this.point);
    if (!hit || !element.contains(hit)) return false;
    this.missed = true;
    const guard = (event) => {
      this.missed = !element.contains(event.target);
      if (!this.missed) return;
      event.preventDefault();
      event.stopImmediatePropagation();
    };
    addEventListener("click", guard, { capture: true, once: true });
    return true;
  },

  // Pastes a text into the field that has the focus. A test cannot use the clipboard, which all tabs share.
  paste(text) {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    const event = new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true });
    if (document.activeElement.dispatchEvent(event)) document.execCommand("insertText", false, text);
  },

  isPaused() {
    return document.querySelector(".transport.paused") !== null;
  },

  // Returns the time of the run in ms, from the slider of the clock.
  now() {
    return Number(document.querySelector("partita-timeline input").value);
  },

  // Returns the console's elements that answer its last line.
  lastAnswers() {
    const all = [...document.querySelectorAll(".console .lines li")];
    return all.slice(all.findLastIndex((e) => e.matches(".sent")) + 1);
  },

  // Returns the number of records that a seat has processed, from the button that saves them.
  processed() {
    return Number(document.querySelector("#seat-menu > button:last-child").textContent.replace(/\D/g, ""));
  },

  middle(element) {
    const box = element.getBoundingClientRect();
    return [box.x + box.width / 2, box.y + box.height / 2];
  },

  // Returns all visible texts inside an element, with one bounding box for each line.
  texts(root) {
    const found = [];
    const over = [...document.querySelectorAll(".drawer, .answer, .tip, .options")].filter((e) => this.shown(e)).map((e) => [e, e.getBoundingClientRect()]);
    const seen = (element, box) => {
      for (const [e, top] of over) { // drawers and popups hide the text under them
        if (e.contains(element) || box.right <= top.x || box.x >= top.right || box.bottom <= top.y || box.y >= top.bottom) continue;
        if (box.right <= top.right) return null;
        box = { ...box, x: top.right };
      }
      for (let e = element; e && e !== document.body; e = e.parentElement) {
        const look = getComputedStyle(e);
        if (look.visibility !== "visible" || look.opacity === "0" || e.classList.contains("unseen")) return null;
        if (look.overflowX === "visible" && look.overflowY === "visible") continue;
        let clip = e.getBoundingClientRect();
        if (e instanceof SVGSVGElement && e.ownerSVGElement) { // the rectangle of an inner <svg> is that of its content
          const m = e.ownerSVGElement.getScreenCTM();
          clip = new DOMRect(m.e + m.a * e.x.baseVal.value, m.f + m.d * e.y.baseVal.value, m.a * e.width.baseVal.value, m.d * e.height.baseVal.value);
        }
        box = { x: Math.max(box.x, clip.x), y: Math.max(box.y, clip.y), right: Math.min(box.right, clip.right), bottom: Math.min(box.bottom, clip.bottom) };
      }
      return box.right - box.x > 1 && box.bottom - box.y > 1 ? box : null;
    };
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    while (walker.nextNode()) {
      const node = walker.currentNode;
      if (!node.data.trim() || !node.parentElement.checkVisibility()) continue; // collapsed text still has boxes
      range.selectNodeContents(node);
      for (const r of range.getClientRects()) {
        if (found.at(-1)?.node === node && found.at(-1).y < r.bottom && r.y < found.at(-1).bottom) continue; // the part before an ellipsis
        // Shrink the box, because a line box is taller than its letters.
        const box = seen(node.parentElement, { x: r.x, y: r.y + r.height * 0.18, right: r.right, bottom: r.bottom - r.height * 0.18 });
        if (box) found.push(Object.defineProperty({ text: node.data.trim(), ...box }, "node", { value: node }));
      }
    }
    return found;
  },

  // Returns the pairs of texts that overlap.
  overlaps(root) {
    const all = this.texts(root).filter((t) => !t.node.parentElement.closest("[data-id^=flight]")); // a flight passes over texts
    const bad = [];
    for (let i = 0; i < all.length; i++) {
      for (let j = i + 1; j < all.length; j++) {
        const a = all[i], b = all[j];
        if (a.x + 0.5 < b.right && b.x + 0.5 < a.right && a.y + 0.5 < b.bottom && b.y + 0.5 < a.bottom) {
          bad.push(`${a.text} and ${b.text} at ${Math.round(a.x)},${Math.round(a.y)}`);
        }
      }
    }
    return bad;
  },

  // Returns the texts of the picture, with their places in the window.
  labels() {
    return this.texts(document.querySelector("svg.picture")).map((t) => ({ ...t, w: t.right - t.x, h: t.bottom - t.y }));
  },

  // Returns the place in the window at which an offset of the first partition begins.
  xOf(offset) {
    const [a, b] = document.querySelectorAll(".picture .record:not([data-id^=flight]) > rect:first-child");
    const x = (rect) => rect.getBoundingClientRect().x;
    return x(a) + (offset - a.parentNode.dataset.id) * (x(b) - x(a));
  },

  // Returns the offset of the first partition that begins nearest to a place in the window.
  offsetAt(x) {
    return Math.round((x - this.xOf(0)) / (this.xOf(1) - this.xOf(0)));
  },

  // Returns the reader of each partition: the window at the end of its wire, or else the name at its row.
  owners() {
    const picture = document.querySelector("partita-stage .picture");
    const windows = [...picture.querySelectorAll("[data-id^='window ']")].map((e) => ({ name: e.dataset.id.slice("window ".length), box: e.getBBox() }));
    return [...picture.querySelectorAll("[data-id^='tray ']")].map((tray) => {
      const row = tray.dataset.id.slice("tray ".length);
      const wire = picture.querySelector(`[data-id^='wire ${row} '] path`);
      if (!wire) return this.text(picture.querySelector(`[data-id='name owner ${row}']`));
      const { x, y } = wire.getPointAtLength(wire.getTotalLength());
      return windows.find(({ box }) => Math.abs(box.x - x) < 2 && box.y < y && y < box.y + box.height)?.name ?? "";
    });
  },

  // Returns the elements that make the page scroll horizontally.
  tooWide() {
    const { clientWidth, scrollWidth } = document.documentElement;
    if (scrollWidth <= clientWidth) return [];
    const right = (e) => Math.round(e.getBoundingClientRect().right);
    const wide = [...document.querySelectorAll("body *")].filter((e) => right(e) > clientWidth + 1 && !this.clipped(e));
    return [`the page to ${scrollWidth}`, ...wide.map((e) => `${e.localName}.${e.className} to ${right(e)}`)];
  },

  // Reports whether an ancestor of the element clips or scrolls horizontal overflow.
  clipped(element) {
    for (let e = element.parentElement; e && e !== document.body; e = e.parentElement) {
      if (getComputedStyle(e).overflowX !== "visible") return true;
    }
    return false;
  },
};
