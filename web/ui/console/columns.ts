/** Matches output that has columns. */
export const hasColumns = /\t|\S {2}/;

/** Reports whether spaces align the columns of a line. */
export const isAligned = (line: string): boolean => / {2}/.test(line) && !line.includes("\t");

/** A column of this width, such as CONSUMER-ID, can wrap if its table is too wide. */
const wideColumn = 24;

/**
 * Returns the lines of an output, with the gaps of aligned columns narrowed to two spaces. Kafka's tools pad each
 * column to at least 15 characters, which makes their tables wider than a laptop's screen. Blank lines separate
 * tables.
 *
 * A line has one part. In a table with a wide column, a row has three: the text before that column, the column,
 * and the rest. Each part then has the same length in all rows.
 */
export function narrowColumns(text: string): string[][] {
  return text
    .split("\n\n")
    .flatMap((table, i) => [...(i > 0 ? [[""]] : []), ...narrowTable(table.split("\n"))]);
}

function narrowTable(lines: string[]): string[][] {
  const rows = lines.filter(isAligned);
  if (rows.length < 2) return lines.map((line) => [line]);
  const width = Math.max(...rows.map((row) => row.length));
  // The outline has an x wherever a row has text.
  const outline = Array.from({ length: width }, (_, at) =>
    rows.some((row) => (row[at] ?? " ") !== " ") ? "x" : " ",
  ).join("");
  const narrow = (row: string): string =>
    row.padEnd(width).replace(/ /g, (space, at: number) => (outline.endsWith("   ", at + 1) ? "" : space));
  const columns = [...narrow(outline).matchAll(/x+/g)].sort((a, b) => b[0].length - a[0].length);
  const from = columns[0]?.index ?? 0;
  const to = from + (columns[0]?.[0].length ?? 0);
  return lines.map((line) => {
    if (!isAligned(line)) return [line];
    const row = narrow(line);
    return to - from < wideColumn
      ? [row.trimEnd()]
      : [row.slice(0, from), row.slice(from, to), row.slice(to)];
  });
}

const tabSize = 4;

/** Returns the width of a line in characters, with tabs expanded. */
export function widthOf(line: string): number {
  return line
    .split("\t")
    .reduce((width, cell, i) => (i === 0 ? 0 : width + tabSize - (width % tabSize)) + cell.length, 0);
}
