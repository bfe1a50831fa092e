// Entry point of the editor. It is bundled alone, so that it does not split the chunks of the other pages.

import "./editor/editor-page.ts";
import { prepareHelp } from "./editor/help.ts";
import { topBar } from "./page/top-bar.ts";

topBar();
prepareHelp();
