import { LitElement } from "lit";

/** An element that renders into its own children and has no shadow root, so that the page's styles apply. */
export class LightElement extends LitElement {
  protected override createRenderRoot(): HTMLElement {
    return this;
  }
}
