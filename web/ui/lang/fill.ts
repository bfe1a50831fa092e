/** Replaces {0}, {1} and so on in text with the arguments. Placeholders inside an argument are not replaced. */
export const fill = (text: string, ...args: (string | number)[]): string =>
  text.replace(/\{(\d+)\}/g, (all, n: string) => String(args[Number(n)] ?? all));
