// Entry point of the writing desk. It is bundled alone, so that it does not split the chunks of the other pages.

import "./desk/desk.ts";
import { prepareHelp } from "./desk/help.ts";
import { topBar } from "./page/top-bar.ts";

topBar();
prepareHelp();
