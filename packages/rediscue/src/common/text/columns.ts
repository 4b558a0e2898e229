/** The cells of a column, from its heading to the last row, all of the same width. */
export type Column = readonly string[];

export const widthOf = (cells: Column): number => Math.max(...cells.map((cell) => cell.length));

export const toLeft = (cells: Column): Column => cells.map((cell) => cell.padEnd(widthOf(cells)));
/** For numbers: they end below each other. */
export const toRight = (cells: Column): Column => cells.map((cell) => cell.padStart(widthOf(cells)));

/** The lines of a table. */
export const tableOf = (columns: readonly Column[]): string[] =>
  (columns[0] ?? []).map((_, row) => `  ${columns.map((column) => column[row]).join('  ')}`.trimEnd());

/** The lines of a table that is given row by row. The last cell of a row may have any length. */
export function alignedRows(rows: readonly (readonly string[])[], indent = '  '): string[] {
  const widths: number[] = [];
  for (const row of rows)
    for (const [index, cell] of row.entries()) widths[index] = Math.max(widths[index] ?? 0, cell.length);
  return rows.map((row) =>
    `${indent}${row.map((cell, index) => cell.padEnd(widths[index] ?? 0)).join('  ')}`.trimEnd(),
  );
}
