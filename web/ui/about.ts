import { shelf } from "./learn/lesson-list.ts";
import { present } from "./page/presenter-login.ts";
import { openHelp } from "./page/shortcuts.ts";
import { topBar } from "./page/top-bar.ts";

present(); // must run first: the URL may contain a secret
topBar();
shelf();
document.querySelector("button.glossary")?.addEventListener("click", openHelp);
