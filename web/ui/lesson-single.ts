// Entry point of a lesson that is exported as one file (web/export_single_file.go). The file contains the engine and loads
// nothing from the network.

import { findParts } from "./figure/load-engine.ts";
import { busy } from "./source/busy.ts";
import { setEmbeddedParts } from "./source/engine-source.ts";

void busy(findParts(true)).then((parts) => {
  setEmbeddedParts(parts);
  return busy(import("./lesson.ts"));
});
