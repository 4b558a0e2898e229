import { errors } from '../../common/errors.ts';
import { printable } from '../../common/printable.ts';
import { clean } from '../../common/text/layout.ts';
import { stackCommandErrors } from '../../stack/commands/errors.ts';
import type { Call, Outcome, World } from '../command.ts';
import { logLine } from '../log-line.ts';
import { chosenLines } from '../stack/log-options.ts';
import type { logsOptions } from '../stack/options.ts';
import { inspect } from './inspect.ts';
import { endpointsIn } from './servers.ts';

/** The lines that a diagnosis recognises in the log of each server. It has hidden the secrets in them. */
export async function runTargetLogs(
  { arguments: names, options }: Call<typeof logsOptions>,
  world: World,
): Promise<Outcome> {
  if (options.follow)
    throw errors.conflictingOptions({
      options: '--follow and --target',
      why: 'Without --follow, it shows where each log is. `rediscue watch` keeps reading them.',
    });
  const { since, tail } = chosenLines(options);
  const all = endpointsIn(await inspect(options.target, world)).map(({ at }) => at);
  const addresses = all.map(({ subject }) => subject);
  const unknown = names.find((name) => !addresses.includes(name));
  if (unknown !== undefined)
    throw errors.badValue({ option: 'NAME', value: printable(unknown), right: `Use one of ${addresses.join(', ')}.` });
  const servers = all
    .filter(({ subject }) => names.length === 0 || names.includes(subject))
    .map((at) => ({ name: at.subject, log: at.get('log') }));
  if (servers.every(({ log }) => log === undefined))
    throw stackCommandErrors.noLog({ servers: servers.map(({ name }) => name) });
  const entries = servers
    .flatMap(({ name, log }) => (log?.events ?? []).flatMap(({ at, text }) => (at === null ? [] : { at, name, text })))
    .filter(({ at }) => Date.parse(at) >= since)
    .toSorted((one, other) => Date.parse(one.at) - Date.parse(other.at));
  const shown = entries.slice(Math.max(0, entries.length - tail));
  if (options.json) return { status: 0, stdout: shown.map((entry) => `${JSON.stringify(entry)}\n`).join('') };
  const width = Math.max(...servers.map(({ name }) => name.length));
  const lines = [
    ...shown.map((entry) => logLine(entry, width, world.stdout)),
    ...(shown.length === 0 ? ['No line is about a start, a stop or a problem.'] : []),
    '',
    'Only events that Rediscue knows are shown. The whole logs:',
    ...servers.map(
      ({ name, log }) => `  ${clean(name).padEnd(width)}  ${clean(log?.file ?? "can't be read from here")}`,
    ),
  ];
  return { status: 0, stdout: `${lines.join('\n')}\n` };
}
