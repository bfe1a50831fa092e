// This file makes a figure as one HTML file or as a SCORM package, as "partita export" does. The site has the
// templates and the engine (web/export_single_file.go).

import { headerOf } from "../common/script-header.ts";
import { words } from "../lang/picture.ts";
import { escapeHTML, loadOffice } from "../picture/files.ts";
import { paint, urlOf } from "../picture/paint.ts";
import { sumOf } from "../run/share-link.ts";
import { builtUrl } from "../source/source.ts";

async function textAt(name: string): Promise<string> {
  const response = await fetch(builtUrl(name));
  if (!response.ok) throw new Error(words.notOnSite(response.url));
  return response.text();
}

/** Returns the file. If `full` is true, it has the full engine. */
export async function singleFile(script: string, full: boolean, kind = "single"): Promise<string> {
  const [template, engine, picture] = await Promise.all([
    textAt(kind),
    textAt(full ? "carried-full" : "carried"),
    paint({ script }).then(
      ({ file }) => file,
      () => "", // a figure works without its first picture
    ),
  ]);
  return filled(template, {
    TITLE: titleOf(script),
    SCRIPT: escapeHTML(script),
    PICTURE: urlOf(picture),
    ENGINE: engine,
  });
}

const titleOf = (script: string): string => escapeHTML(headerOf(script).title || "Partita");

const filled = (template: string, parts: Record<string, string>): string =>
  template.replace(/@([A-Z]+)@/g, (placeholder, name: string) => parts[name] ?? placeholder);

/** Returns the SCORM package of a figure. */
export async function scormPackage(script: string, full: boolean): Promise<Blob> {
  const [page, manifest, { zipOf }] = await Promise.all([
    singleFile(script, full, "scorm"),
    textAt("scorm-manifest"),
    loadOffice(),
  ]);
  const parts = { ID: sumOf(new TextEncoder().encode(script)), TITLE: titleOf(script) };
  return zipOf({ "imsmanifest.xml": filled(manifest, parts), "index.html": page });
}
