// What the destinations share for writing files.

import { words } from "../lang/picture.ts";
import { builtUrl } from "../source/source.ts";
import type { Office } from "./office.ts";

export const escapeHTML = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");

const here = globalThis as { partitaOffice?: Office };

/** Loads the writers of PowerPoint and zip files. */
export async function loadOffice(): Promise<Office> {
  if (!here.partitaOffice)
    await new Promise((resolve, reject) => {
      const script = document.createElement("script");
      script.src = builtUrl("office");
      script.onload = resolve;
      script.onerror = () => reject(new Error(words.notOnSite(script.src)));
      document.head.append(script);
    });
  return here.partitaOffice!;
}
