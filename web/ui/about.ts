import { shelf } from "./learn/shelf.ts";
import { present } from "./page/present.ts";
import { topBar } from "./page/top-bar.ts";

present(); // must run first: the URL may contain a secret
topBar();
shelf();
