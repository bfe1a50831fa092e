import { pick } from "./lang.ts";

/** The titles of the drawers beside the stage. */
export const words = pick("drawers", {
  about: "About this",
  ledger: "What happened to every record",
  settings: "Settings",
  add: "Add something",
  rebalances: "Rebalances",
  coordinator: "Requests to the coordinator",
  describe: "Describe, live",
  tables: "The stage as tables",
  sentences: "Everything that happened",
});
