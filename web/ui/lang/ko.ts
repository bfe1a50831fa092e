// The Korean texts. This is a plain script that runs before the page's module; see lang.ts.

import { actions } from "./ko/actions.ts";
import { aim } from "./ko/aim.ts";
import { app } from "./ko/app.ts";
import { classWords } from "./ko/class.ts";
import { compare } from "./ko/compare.ts";
import { console } from "./ko/console.ts";
import { describe } from "./ko/describe.ts";
import { drawers } from "./ko/drawers.ts";
import { embedCode } from "./ko/embed-code.ts";
import { figure } from "./ko/figure.ts";
import { forms } from "./ko/forms.ts";
import { goals } from "./ko/goals.ts";
import { groupPanel } from "./ko/group-panel.ts";
import { inspector } from "./ko/inspector.ts";
import { ledger } from "./ko/ledger.ts";
import { lesson } from "./ko/lesson.ts";
import { markDrag } from "./ko/mark-drag.ts";
import { mend } from "./ko/mend.ts";
import { night } from "./ko/night.ts";
import { numbers } from "./ko/numbers.ts";
import { projector } from "./ko/projector.ts";
import { roomBar } from "./ko/room-bar.ts";
import { run } from "./ko/run.ts";
import { scorm } from "./ko/scorm.ts";
import { seat } from "./ko/seat.ts";
import { sentences } from "./ko/sentences.ts";
import { settings } from "./ko/settings.ts";
import { share } from "./ko/share.ts";
import { shelf } from "./ko/shelf.ts";
import { source } from "./ko/source.ts";
import { stage } from "./ko/stage.ts";
import { tables } from "./ko/tables.ts";
import { task } from "./ko/task.ts";
import { topBar } from "./ko/top-bar.ts";
import { transport } from "./ko/transport.ts";
import { watch } from "./ko/watch.ts";
import { why } from "./ko/why.ts";
import { give } from "./lang.ts";

give({
  actions,
  aim,
  app,
  topBar,
  class: classWords,
  compare,
  console,
  drawers,
  embedCode,
  figure,
  forms,
  goals,
  markDrag,
  inspector,
  groupPanel,
  ledger,
  lesson,
  mend,
  numbers,
  projector,
  roomBar,
  run,
  scorm,
  seat,
  sentences,
  share,
  shelf,
  source,
  stage,
  transport,
  tables,
  night,
  task,
  watch,
  why,
  settings,
  describe,
});
