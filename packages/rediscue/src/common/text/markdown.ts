import { clean } from './layout.ts';

// Text from servers, files and users must not become markup: pass it through `escaped` or `code`. The other functions
// take Markdown.

export const escaped = (text: string): string => escapedPart(clean(text));

/** For a part of a longer text: it keeps the spaces at its ends. */
export const escapedPart = (text: string): string => text.replace(/[\\`*_{}[\]<>#|~]/g, '\\$&');

/** A code span whose fence is longer than any run of backticks inside. */
export function code(text: string): string {
  const plain = clean(text).replaceAll('|', '\\|');
  const fence = fenceFor(plain, 1);
  const pad = plain.startsWith('`') || plain.endsWith('`') ? ' ' : '';
  return `${fence}${pad}${plain}${pad}${fence}`;
}

/** A block of shell commands. */
export function commands(...lines: readonly string[]): string {
  const text = lines.join('\n');
  const fence = fenceFor(text, 3);
  return `${fence}sh\n${text}\n${fence}`;
}

const fenceFor = (text: string, minLength: number): string =>
  '`'.repeat(Math.max(minLength, ...(text.match(/`+/g) ?? []).map((run) => run.length + 1)));

export const list = (...items: readonly string[]): string => items.map((item) => `- ${item}`).join('\n');

type Row = readonly string[];

/** The first row is the heading. */
export const table = (...rows: readonly Row[]): string => tableWith([], rows);

/** A table with padded columns, for files whose source people read. */
export function alignedTable(...rows: readonly Row[]): string {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(3, ...rows.map((row) => (row[column] ?? '').length)));
  return tableWith(widths, rows);
}

function tableWith(widths: readonly number[], [head = [], ...body]: readonly Row[]): string {
  const line = (cells: Row) => `| ${head.map((_, at) => (cells[at] ?? '').padEnd(widths[at] ?? 0)).join(' | ')} |`;
  return [head, head.map((_, at) => '-'.repeat(widths[at] ?? 3)), ...body].map(line).join('\n');
}

/** A whole document: blocks with an empty line between them. */
export const page = (blocks: readonly string[]): string => `${blocks.join('\n\n')}\n`;
