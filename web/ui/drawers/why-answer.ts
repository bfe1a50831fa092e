// Parses the engine's answer to a `why` question. Package engine/explain/why defines the format.

/** A sentence from the engine: a template and its arguments. */
export interface Said {
  template: string;
  args: string[];
}

/** One step in a chain of causes: an event, or the script line that started the chain. */
export interface Cause extends Said {
  at: number;
  tone: number;
  line: boolean;
}

export interface Setting {
  name: string;
  value: string;
  standard: string;
  owner: string;
}

/** One section of an answer: a question and its explanation. The first section has no question. */
export interface Part {
  question: Said | null;
  facts: { label: string; value: string }[];
  says: (Said & { formula: boolean })[];
  settings: Setting[];
  causes: Cause[];
}

export interface Answer {
  title: Said;
  parts: Part[];
  further: (Said & { thing: string })[];
}

const plain = (text: string): string =>
  text.replace(/\\[tn\\]/g, (e) => (e === "\\t" ? "\t" : e === "\\n" ? "\n" : "\\"));

export function parseAnswer(text: string): Answer {
  const part = (question: Said | null): Part => ({ question, facts: [], says: [], settings: [], causes: [] });
  const answer: Answer = { title: { template: "", args: [] }, parts: [part(null)], further: [] };
  for (const line of text.split("\n")) {
    const [kind = "", ...fields] = line.split("\t").map(plain);
    const [first = "", second = "", third = "", fourth = ""] = fields;
    const said: Said = { template: first, args: fields.slice(1) };
    const here = answer.parts[answer.parts.length - 1]!;
    switch (kind) {
      case "t":
        answer.title = said;
        break;
      case "h":
        answer.parts.push(part(said));
        break;
      case "f":
        here.facts.push({ label: first, value: second });
        break;
      case "=":
        here.says.push({ ...said, formula: true });
        break;
      case "n":
        here.says.push({ ...said, formula: false });
        break;
      case "s":
        here.settings.push({ name: first, value: second, standard: third, owner: fourth });
        break;
      case "c":
        here.causes.push({
          at: Number(first),
          tone: Number(second),
          template: third,
          args: fields.slice(3),
          line: false,
        });
        break;
      case "l":
        here.causes.push({ at: Number(first), tone: 0, template: "{0}", args: [second], line: true });
        break;
      case "o":
        answer.further.push({ thing: first, template: second, args: fields.slice(2) });
        break;
    }
  }
  return answer;
}
