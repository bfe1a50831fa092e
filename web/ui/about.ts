import { shelf } from "./learn/lesson-list.ts";
import { present } from "./page/presenter-login.ts";
import { topBar } from "./page/top-bar.ts";

present(); // must run first: the URL may contain a secret
topBar();
shelf();
