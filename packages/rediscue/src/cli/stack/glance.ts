import { addressText } from '../../common/address.ts';
import { bytes } from '../../common/bytes.ts';
import { age, clean, wrap } from '../../common/text/layout.ts';
import { painter } from '../../common/text/paint.ts';
import { again } from '../../stack/again.ts';
import type { MemberState, NodeLoad, NodeStatus, StackEvent, StackStatus } from '../../stack/contract.ts';
import type { Terminal } from '../command.ts';
import { columns } from './columns.ts';
import { sentence } from './sentence.ts';

const marks = {
  healthy: ['✔', '[ok]', 'green'],
  degraded: ['!', '[!]', 'yellow'],
  down: ['✖', '[x]', 'red'],
} as const;

const states: Readonly<Record<MemberState, string>> = {
  running: 'running',
  loading: 'loading its data',
  copying: 'copying all data',
  silent: 'not answering',
  stopped: 'paused (SIGSTOP)',
  ended: 'not running',
};

interface Glance {
  status: StackStatus;
  /** For a live view: shown in place of the processes. */
  load?: readonly NodeLoad[] | undefined;
  /** The last events, the oldest first. */
  events: readonly StackEvent[];
  /** Ms since the epoch. */
  now: number;
}

/** One screen: the state, the problems, all servers, and the last events. */
export function glance({ status, events, now, load }: Glance, terminal: Terminal): string[] {
  const paint = painter(terminal);
  const [symbol, plainSymbol, colour] = marks[status.status];
  const bad = (text: string, isHealthy: boolean) =>
    isHealthy ? text : paint(colour === 'green' ? 'yellow' : colour, text);
  const nodes = status.nodes.toSorted((a, b) => Number(b.role === 'primary') - Number(a.role === 'primary'));
  const all = [
    ...nodes.map((node) => ({ ...node, role: node.role ?? 'unknown', shown: stateOf(node) })),
    ...status.sentinels.map((each) => ({ ...each, role: 'sentinel', shown: states[each.state] })),
    ...(status.proxy === null
      ? []
      : [{ ...status.proxy, name: 'proxy', role: 'proxy', shown: states[status.proxy.state] }]),
  ];
  const rows = all.map((each) => [
    ...[each.name, each.role, addressText(each)],
    ...(load === undefined ? [String(each.pid ?? '-')] : loadCells(load.find(({ name }) => name === each.name))),
    each.shown,
  ]);
  const measured = load === undefined ? ['PROCESS'] : ['  OPS/S', ' MEMORY', 'CLIENTS'];
  const [heading = '', ...lines] = columns([['NAME', 'ROLE', 'ADDRESS', ...measured, 'STATE'], ...rows]);
  return [
    `${paint([colour, 'bold'], terminal.unicode ? symbol : plainSymbol)} ${paint('bold', headline(status))}`,
    ...status.problems.flatMap((problem) => problemLines(clean(problem), terminal.width - 4)),
    '',
    paint('dim', heading),
    ...lines.map((line, index) => bad(line, all[index]?.state === 'running')),
    ...recently({ events, now }),
  ];
}

/** Each as wide as its heading. */
const loadCells = (load: NodeLoad | undefined): string[] =>
  [load?.opsPerSecond?.toLocaleString('en-US'), load && bytes(load.memoryBytes), load && String(load.clients)].map(
    (cell = '') => cell.padStart(7),
  );

export function headline({ status, nodes, sentinels }: StackStatus): string {
  if (status === 'down') return 'Redis is down';
  if (status === 'degraded') return 'Redis is running, but it needs your attention';
  const count = nodes.length + sentinels.length;
  return count === 1 ? 'Redis is healthy' : `All ${count} servers are healthy`;
}

/** Puts the command at the end of a problem on a line of its own, so that people can copy it. */
function problemLines(problem: string, width: number): string[] {
  const [text = '', command] = problem.split(/(?<=:) (?=rediscue )/);
  return [...wrap(`- ${text}`, width, '    ', '  '), ...(command === undefined ? [] : [`      ${command}`])];
}

/** For a stack that a person has stopped. */
export function stopped(
  { shown, events, now }: Pick<Glance, 'events' | 'now'> & { shown: string },
  terminal: Terminal,
): string[] {
  const head = `${terminal.unicode ? '■' : '[-]'} Redis is stopped`;
  const next = `  Your data is safe in ${clean(shown)}. Start again: ${again('up', shown)}`;
  return [painter(terminal)('bold', head), next, ...recently({ events, now })];
}

function recently({ events, now }: Pick<Glance, 'events' | 'now'>): string[] {
  if (events.length === 0) return [];
  const rows = events.map(({ at, text }) => [`${age((now - Date.parse(at)) / 1000)} ago`, sentence(text)]);
  return ['', ...columns(rows)];
}

function stateOf({ state, lagBytes }: NodeStatus): string {
  if (state !== 'running' || lagBytes === null) return states[state];
  return lagBytes === 0 ? 'in sync' : `${bytes(lagBytes)} behind`;
}
