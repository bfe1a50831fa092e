import { lineOf } from "../common/script-lines.ts";

/** One setting, as the room reports it (engine/room/query.go). */
export interface SettingRow {
  name: string;
  value: string;
  standard: string;
  valid: string;
  kafka: boolean;
  locked: boolean;
  meaning: string; // a translatable phrase
}

export function parseSettings(text: string): SettingRow[] {
  return text
    .split("\n")
    .filter(Boolean)
    .map((line) => {
      const [name = "", value = "", standard = "", valid = "", flags = "", meaning = ""] = line.split("\t");
      return {
        name,
        value,
        standard,
        valid,
        kafka: flags.includes("k"),
        locked: flags.includes("l"),
        meaning,
      };
    });
}

/** Reports whether a setting differs from its default. client.id and group.id are names and never count as changed. */
export const isChanged = (r: SettingRow): boolean =>
  r.value !== r.standard && r.name !== "client.id" && r.name !== "group.id";

/**
 * Returns the allowed values from a list such as "[a, b]". Returns no values for a numeric range or an empty
 * string.
 */
export function choicesOf(valid: string): string[] {
  return /^\[.*\.\.\./.test(valid) || !valid ? [] : valid.slice(1, -1).split(", ");
}

/** Returns a value for a comparison run: the default if the setting was changed, otherwise another allowed value. */
export const otherValue = (r: SettingRow): string =>
  isChanged(r) ? r.standard : (choicesOf(r.valid).find((c) => c && c !== r.value) ?? "");

/** Returns the script line that changes a setting. An empty value restores the default. */
export function lineOfSetting(kind: string, name: string, setting: string, value: string): string {
  const verb = kind === "topic" || kind === "broker" ? "config" : "set";
  return value === ""
    ? `${lineOf([kind, verb, name])} ${setting}=`
    : lineOf([kind, verb, name], { [setting]: value });
}
