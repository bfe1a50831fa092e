import { lineOf } from "../common/script-lines.ts";

export type FormName = "send" | "consumer" | "producer" | "topic";

/** Returns the script line for the values of a form. */
export function lineFor(name: FormName, data: FormData): string {
  const value = (field: string): string => String(data.get(field) ?? "");
  const settings: Record<string, string> = {};
  for (const [field] of data)
    if (!["name", "value", "tombstone", ...(name === "send" ? ["topic"] : [])].includes(field))
      settings[field] = value(field).trim();
  switch (name) {
    case "send":
      if (data.has("tombstone")) return lineOf(["send", value("topic")], { ...settings, value: "null" });
      return lineOf(["send", value("topic"), value("value")], settings);
    case "topic":
      return lineOf(["topic", "create", value("name")], settings);
    default:
      return lineOf([name, "add", value("name")], settings);
  }
}
