// The Korean translation. This is a plain script that runs before the page's module; see lang.ts.

import sentences from "../../site/i18n/ko/sentences.json";
import ui from "../../site/i18n/ko/ui.json";
import { answer } from "./ko/answers.ts";
import { josa } from "./ko/josa.ts";
import type { Global } from "./language.ts";

(globalThis as Global).partitaLanguage = {
  ui: new Map(Object.entries(ui)),
  sentences: new Map(Object.entries(sentences)),
  inflect: josa,
  answer,
};
