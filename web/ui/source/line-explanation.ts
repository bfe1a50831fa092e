import { translate } from "../lang/sentences.ts";
import type { Answer } from "./session.ts";

/** The explanation of one script line, in the page's language. A text that does not apply is empty. */
export interface Meaning {
  text: string; // the meaning, with the line's own names
  kafka: string; // the equivalent in Kafka's tools or Java client
  problem: string; // the reason why the line is malformed
  missing: string; // a topic, group or client that the line needs and the world lacks now
  settings: { name: string; text: string }[];
}

/** Asks a room what a line means (engine/room/query.go). The room does not run the line. */
export async function meaningOf(ask: (question: string) => Promise<Answer>, line: string): Promise<Meaning> {
  const answer = await ask(`means ${line}`);
  if (answer.failed) return { text: "", kafka: "", problem: answer.text, missing: "", settings: [] };
  const rows = answer.text.split("\n");
  const [text = "", kafka = "", problem = "", missing = ""] = rows.slice(0, 4).map(translate);
  const settings = rows.slice(4).map((row) => {
    const [name = "", meaning = ""] = row.split("\t");
    return { name, text: translate(meaning) };
  });
  return { text, kafka, problem, missing, settings };
}
