// Draws the stills of a figure's steps for a printout. The engine for figures has no room for package svg, so the page's
// painter draws them. A second room goes through the steps, so that the reader's run is not disturbed.

import type { Still } from "../embed/sheet.ts";
import { sizeStep } from "../shared/constants.ts";
import { EngineSource, type Parts } from "../source/engine-source.ts";
import type { Frame } from "../source/frame.ts";
import { Session } from "../source/session.ts";
import { shorten } from "../stage/names.ts";
import { Painter } from "../stage/painter.ts";
import { element } from "../stage/shape-parts.ts";

/** The size of a still's stage, in px. Two stills of this width stand side by side on paper, and can still be read. */
const [width, maxHeight] = [480, 480];

/** The properties that the page's style sheets give to shapes. A file needs them in each element. */
const properties =
  "fill fill-opacity stroke stroke-width stroke-dasharray stroke-linecap stroke-linejoin opacity rx transform visibility font-family font-weight dominant-baseline paint-order text-decoration white-space";

/** Returns a frame's stage as an SVG file in light colours. */
function fileOf(frame: Frame): string {
  const { width, height, shapes } = frame.stage;
  const picture = element("svg", {
    class: "shapes",
    width,
    height,
    viewBox: `0 0 ${width} ${height}`,
  }) as SVGSVGElement;
  const { dataset, style } = document.documentElement;
  const [theme, paper] = [dataset["theme"], style.getPropertyValue("--paper")];
  dataset["theme"] = "light"; // the browser does not paint before the theme is back
  style.setProperty("--paper", "#fff");
  document.body.append(picture);
  new Painter(picture, (text, letters) => shorten(frame, text, letters)).paint(shapes);
  picture.append(document.querySelector("#no-reader")!.cloneNode(true));
  const nodes = [...picture.querySelectorAll<SVGElement>("*")];
  const styles = nodes.map((node) => {
    const computed = getComputedStyle(node);
    return properties.split(" ").map((name) => `${name}:${computed.getPropertyValue(name)}`);
  });
  picture.remove();
  if (theme) dataset["theme"] = theme;
  else delete dataset["theme"];
  style.setProperty("--paper", paper);
  for (const [i, node] of nodes.entries()) node.style.cssText = styles[i]!.join(";");
  return new XMLSerializer().serializeToString(picture);
}

/** Returns the still of each step that has a caption. */
export async function stillsOf(script: string, view: string, parts: Parts): Promise<Still[]> {
  const session = new Session(new EngineSource(`${script}\npause`, undefined, parts, true));
  await new Promise((opens) => (session.onstate = opens));
  const look = async (step: number, height: number): Promise<Frame> => {
    session.layout = () => `${width} ${height} ${view || "auto"} `; // no group follows
    await session.read(`story go ${step}`);
    let frame = await session.look();
    while (!frame.stage.width || frame.story.step !== step) frame = await session.look(); // it answered an earlier request
    return frame;
  };
  const { stage, story } = await look(0, maxHeight);
  const height = stage.liked + sizeStep - 1; // a view rounds its height down
  const stills: Still[] = [];
  for (const [i, caption] of [...story.captions].entries())
    if (caption) stills.push({ caption, svg: fileOf(await look(i + 1, height)) });
  session.close();
  return stills;
}
