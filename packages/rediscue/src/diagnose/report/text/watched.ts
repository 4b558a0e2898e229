import { clean, milliseconds, place, plural, wrap } from '../../../common/text/layout.ts';
import { numberText } from '../../../common/text/number-text.ts';
import { quoted } from '../../../common/text/quoted.ts';
import {
  clientFrames,
  connectionAddress,
  faultsOf,
  gotGoodReply,
  hasFailed,
  hasHiddenReplies,
} from '../../../facts/apps/connection-state.ts';
import type { ConnectionResult, ObservedConnection, ObservedFact } from '../../../facts/apps/observed.ts';
import { unreadLogNote } from '../../../facts/diagnosis/not-checked.ts';
import type { Report } from '../contract.ts';
import type { RenderOptions } from '../options.ts';

/** The observations of the app, if one was watched. */
export const observedIn = ({ evidence }: Report): ObservedFact | undefined =>
  evidence.find(({ probe }) => probe === 'observed')?.data as ObservedFact | undefined;

export const commandText = ({ run }: ObservedFact): string => `\`${run.command.map(quoted).join(' ')}\``;

const results: Readonly<Record<Exclude<ConnectionResult, 'replied'>, string>> = {
  connected: 'connected, no reply seen',
  connecting: 'no answer',
  refused: 'refused',
  'name-not-found': 'name not found',
  'timed-out': 'timed out',
  unreachable: 'no route',
  'no-socket': 'no such socket',
  'tls-failed': 'TLS failed',
  dropped: 'closed by the server',
  'not-redis': "the answer isn't from Redis",
  failed: 'failed',
};

const times = (count: number): string => (count > 1 ? ` (${numberText(count)} times)` : '');
const shownCommands = 4;

/** The tally of a connection: what worked, what was refused, and whether it was lost. */
function resultText(connection: ObservedConnection, observed: ObservedFact): string {
  if (hasHiddenReplies(connection, observed)) return "connected with TLS; replies can't be read";
  const { result, count, isHealed, goodReplies, commands, losses = [] } = connection;
  const excuse = observed.run.isTestRun ? ', in a test' : ', but only at first';
  if (result !== 'replied') return `${results[result]}${times(count)}${isHealed ? excuse : ''}`;
  const against = [
    ...faultsOf(connection)
      .slice(0, 2)
      .map(({ prefix, command, count }) => `${prefix}${command === null ? '' : ` for ${command}`}${times(count)}`),
    ...losses.map((loss) => `${loss.isHealed ? 'reconnected' : 'connection lost'}${times(loss.count)}`),
  ];
  const named = commands?.map((name, index) => (index < shownCommands ? name : '…')).slice(0, shownCommands + 1) ?? [];
  const tally = [...(named.length > 0 ? [`good replies to ${named.join(', ')}`] : []), ...new Set(against)];
  if (tally.length > 0) return tally.join('; ');
  if (commands === undefined && goodReplies > 0) return 'good replies';
  return gotGoodReply(connection) ? 'only connected' : `only errors${isHealed ? excuse : ''}`;
}

const maxRows = 5;

/** How the app ran, and a line for each kind of connection. */
export function watchedApp(report: Report, { width, verbose }: RenderOptions): string[] {
  const observed = observedIn(report);
  if (observed === undefined) return [];
  const { container, endedBy, status, signal, durationMs } = observed.run;
  const exit = `until it exited ${status === null ? `on ${signal}` : `with code ${status}`}`;
  const what = `${commandText(observed)}${container ? ` in a copy of ${container.name}` : ''}`;
  const head = `Watched ${what} for ${milliseconds(durationMs)}, ${
    endedBy === 'exit' ? exit : 'then stopped it'
  }${observed.connections.length === 0 ? '.' : ':'}`;
  const relevant = observed.connections.filter((each) => each.result !== 'connecting' || hasFailed(each, observed));
  const cells = (relevant.length > 0 ? relevant : observed.connections).map((each) => {
    const [made] = clientFrames(each, observed);
    return [made ? place(made) : '', connectionAddress(each), resultText(each, observed)].map(clean);
  });
  const rows = [...new Map(cells.map((row) => [row.join('\n'), row])).values()];
  const shown = verbose ? rows : rows.slice(0, maxRows);
  const widths = [0, 1].map((column) => Math.max(0, ...shown.map((row) => row[column]?.length ?? 0)));
  const line = (row: string[]) =>
    row.map((cell, column) => (widths[column] ? cell.padEnd(widths[column] + 3) : cell)).join('');
  const doubts = [
    ...report.notChecked.filter(({ kind }) => kind === 'failing-unused'),
    ...(observed.unreadLogs ?? []).map(unreadLogNote),
  ];
  return [
    ...wrap(clean(head), width - 2, '  '),
    ...shown.flatMap((row) =>
      line(row).length + 4 <= width
        ? `    ${line(row)}`
        : wrap(row.filter(Boolean).join(', '), width - 6, '      ', '    '),
    ),
    ...(rows.length > shown.length ? [`    … and ${plural(rows.length - shown.length, 'more line')} with -v`] : []),
    ...(report.app === 'works' && !verbose ? doubts : []).flatMap(({ what, why }) =>
      wrap(clean(`${what}: ${why}.`), width - 2, '  '),
    ),
  ];
}
