import { tableOf, toLeft, toRight } from '../../common/text/columns.ts';
import { cutEnd } from '../../common/text/cut.ts';
import { clean, plural } from '../../common/text/layout.ts';
import { numberText, shortNumber } from '../../common/text/number-text.ts';
import { daySeconds, hourSeconds } from '../../common/time/duration.ts';
import type { FactData } from '../../facts/index.ts';
import { libraryNames, queueLabel } from '../../facts/queues/queue-names.ts';
import type { Queue } from '../../facts/queues/queues.ts';
import type { Report, RootCause } from './contract.ts';
import type { RenderOptions } from './options.ts';

/** A finding's table must leave room for its fix. */
const rowsOfFinding = 5;
const minNameWidth = 16;
const unknown = '?';

const compact = (value: number): string => (value >= 1e6 ? `${numberText(value / 1e6, 1)}M` : numberText(value));
const count = (value: number | null): string => (value === null ? unknown : compact(value));
const rate = (value: number | null): string => (value === null ? unknown : shortNumber(value));

function age(ms: number | null): string {
  if (ms === null) return unknown;
  const seconds = Math.round(ms / 1000);
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7200) return `${Math.round(seconds / 60)} min`;
  return seconds < 2 * daySeconds ? `${Math.round(seconds / hourSeconds)} h` : `${Math.round(seconds / daySeconds)} d`;
}

/** `need`: where the table is too wide, the columns with the lowest go first. */
const columns: readonly { heading: string; need: number; cell(queue: Queue): string }[] = [
  { heading: 'WAITING', need: 9, cell: ({ waiting }) => count(waiting) },
  {
    heading: 'OLDEST',
    need: 6,
    cell: ({ waiting, oldestMs }) => (waiting === 0 ? '-' : age(oldestMs)),
  },
  { heading: 'IN/S', need: 7, cell: ({ inPerSecond }) => rate(inPerSecond) },
  { heading: 'OUT/S', need: 7, cell: ({ outPerSecond }) => rate(outPerSecond) },
  { heading: 'WORKERS', need: 8, cell: ({ workers, isPaused }) => (isPaused ? 'paused' : count(workers)) },
  { heading: 'ACTIVE', need: 5, cell: ({ active }) => count(active) },
  { heading: 'DELAYED', need: 2, cell: ({ delayed }) => count(delayed) },
  { heading: 'FAILED', need: 4, cell: ({ failed }) => count(failed) },
  { heading: 'DONE', need: 3, cell: ({ finished }) => count(finished) },
];

/** The table of queues. A column that is unknown for all of them is left out. */
export function queueTable(queues: readonly Queue[], width: number, maxRows: number): string[] {
  const rows = queues.slice(0, maxRows);
  if (rows.length === 0) return [];
  const names = ['QUEUE', ...rows.map((queue) => clean(queueLabel(queue)))];
  const shown = [
    { need: 1, cells: toLeft(['LIBRARY', ...rows.map(({ library }) => libraryNames[library])]) },
    ...columns
      .filter(({ cell }) => rows.some((queue) => cell(queue) !== unknown))
      .map(({ heading, need, cell }) => ({ need, cells: toRight([heading, ...rows.map(cell)]) })),
  ];
  const room = () => width - 2 - shown.reduce((all, { cells }) => all + 2 + (cells[0]?.length ?? 0), 0);
  const wanted = Math.min(minNameWidth, Math.max(...names.map((name) => name.length)));
  for (const column of shown.toSorted((a, b) => a.need - b.need))
    if (room() < wanted && shown.length > 1) shown.splice(shown.indexOf(column), 1);
  const nameWidth = Math.max(5, room());
  const cut = names.map((name) => cutEnd(name, nameWidth));
  const more = queues.length - rows.length;
  return [
    ...tableOf([toLeft(cut), ...shown.map(({ cells }) => cells)]),
    ...(more > 0 ? [`  and ${plural(more, 'more queue')}`] : []),
  ];
}

/** The table below a finding about a queue, with that queue first. Several findings about one server share it. */
export function queueTableOf(report: Report, root: RootCause, { width }: RenderOptions): string[] {
  const factOf = ({ evidence }: RootCause) =>
    report.evidence.find(({ id, probe }) => probe === 'queues' && evidence.includes(id));
  const fact = root.code.startsWith('queue/') ? factOf(root) : undefined;
  const data = fact?.data as FactData<'queues'> | undefined;
  const roots = report.rootCauses.filter((each) => each.code.startsWith('queue/') && factOf(each) === fact);
  if (data?.state !== 'ok' || roots[0] !== root) return [];
  const isNamed = ({ name }: Queue) => Number(roots.some(({ queue }) => queue?.name === name));
  const queues = [...data.value.queues, ...(data.value.inOtherDatabases ?? [])].toSorted(
    (a, b) => isNamed(b) - isNamed(a),
  );
  return [...queueTable(queues, width, rowsOfFinding), ''];
}

/** The table for the first of these findings that has one. */
export const firstQueueTable = (
  report: Report,
  items: readonly { root: RootCause }[],
  options: RenderOptions,
): string[] =>
  items.map(({ root }) => queueTableOf(report, root, options).slice(0, -1)).find((lines) => lines.length > 0) ?? [];
