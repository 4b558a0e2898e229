import type { CommandTraffic, Traffic, TrafficLine } from '../../facts/traffic.ts';
import type { App, Apps } from './apps.ts';
import { isScript, isUpkeep } from './reading.ts';

interface Sender {
  app: App | null;
  from: TrafficLine['clientFrom'];
  weight: number;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

/** Divides the measured time of each command among the apps that send it. */
export function linesOf(
  commands: readonly CommandTraffic[],
  apps: Apps,
  { newConnections }: Pick<Traffic['totals'], 'newConnections'>,
): TrafficLine[] {
  const lastSenders = (command: string, from: Sender['from']): Sender[] =>
    apps.all.flatMap((app) => {
      const weight = app.lastCommands.get(command);
      return weight === undefined ? [] : [{ app, from, weight }];
    });
  const active = apps.all.filter((app) => app.active > 0);
  const [only] =
    active.length === 1 && newConnections !== null && newConnections <= sum(apps.all.map((app) => app.opened))
      ? active
      : [];
  const unseen = commands.filter(({ command }) => lastSenders(command, null).length === 0);
  const timeOf = (isIt: (command: string) => boolean) =>
    sum(commands.filter(({ command }) => isIt(command)).map(({ micros }) => micros));
  const candidates = unseen.filter(
    ({ command }) => !isUpkeep(command) && !isScript(command) && !/^(?:MULTI|EXEC)$/.test(command),
  );
  const inScripts = fitting(candidates, timeOf(isScript));
  const inExec = fitting(
    candidates.filter((each) => !inScripts.includes(each)),
    timeOf((command) => command === 'EXEC'),
  );

  const lines = commands.flatMap((each): TrafficLine[] => {
    const { command, calls } = each;
    if (inScripts.includes(each) || (unseen.includes(each) && isUpkeep(command) && isCheap(each, commands))) return [];
    const micros = command === 'EXEC' ? each.micros - sum(inExec.map((inner) => inner.micros)) : each.micros;
    const seen = inExec.includes(each) ? lastSenders('EXEC', 'transaction') : lastSenders(command, 'last-command');
    const senders =
      seen.length > 0 ? seen : [{ app: only ?? null, from: only ? ('only-active' as const) : null, weight: 1 }];
    const total = sum(senders.map(({ weight }) => weight));
    return senders.map(({ app, from, weight }) => ({
      command,
      ...{ keys: null, script: null },
      scriptCalls: isScript(command) ? inScripts.slice(0, 5).map((inner) => inner.command) : [],
      client: app?.client ?? null,
      clientFrom: from,
      calls: (calls * weight) / total,
      micros: (micros * weight) / total,
      ...{ timeShare: null, bytesIn: null, bytesOut: null, growthBytes: null },
      estimated: senders.length > 1 ? ['calls', 'time'] : [],
    }));
  });
  const byClient = Map.groupBy(lines, (line) => line.client);
  for (const app of active) addBytes(app, byClient.get(app.client) ?? []);
  return lines;
}

/** Those commands that no client was seen to send, and whose time fits into that of the scripts or transactions. */
function fitting(commands: readonly CommandTraffic[], micros: number): CommandTraffic[] {
  let left = micros;
  return commands.filter((each) => {
    if (micros === 0 || each.micros > left) return false;
    left -= each.micros;
    return true;
  });
}

/** Monitoring that takes a tenth of a second, and most of the time, is traffic like any other. */
const isCheap = ({ micros }: CommandTraffic, all: readonly CommandTraffic[]): boolean =>
  micros < 100_000 || micros < sum(all.map((each) => each.micros)) / 2;

function addBytes({ bytesIn, bytesOut }: App, lines: readonly TrafficLine[]): void {
  if (bytesIn === null || bytesOut === null) return;
  const total = sum(lines.map((line) => line.calls));
  for (const line of lines) {
    line.bytesIn = (bytesIn * line.calls) / total;
    line.bytesOut = (bytesOut * line.calls) / total;
    if (lines.length > 1) line.estimated.push('bytes');
  }
}
