import type { Context } from '../../common/context.ts';
import { errors } from '../../common/errors.ts';
import { printable } from '../../common/printable.ts';
import type { EndpointView } from '../../diagnose/causes/define.ts';
import { stackCommandErrors } from '../../stack/commands/errors.ts';
import type { LogSelection } from '../../stack/commands/logs.ts';
import { type InspectRequest, inspect } from '../diagnose/inspect.ts';

interface TargetLogs {
  entries: { at: string; name: string; text: string }[];
  /** Where the log of each server is. Null: it can't be read from here. */
  files: { name: string; file: string | null }[];
}

/**
 * `rediscue logs --target`: the lines that a diagnosis recognises in the log of each server, without secrets. `names`
 * are addresses. Throws `stack/no-log`.
 */
export async function targetLogs(request: InspectRequest & LogSelection, context: Context): Promise<TargetLogs> {
  const { names, since, tail } = request;
  const all = (await inspect(request, context)).servers.map(({ endpoint }) => endpoint);
  const addresses = all.map(({ subject }) => subject);
  const unknown = names.find((name) => !addresses.includes(name));
  if (unknown !== undefined)
    throw errors.badValue({ option: 'NAME', value: printable(unknown), right: `Use one of ${addresses.join(', ')}.` });
  const chosen = all.filter(({ subject }) => names.length === 0 || names.includes(subject));
  const servers = chosen.map((endpoint) => ({ name: endpoint.subject, log: endpoint.get('log') }));
  if (servers.every(({ log }) => log === undefined))
    throw stackCommandErrors.noLog({ servers: servers.map(({ name }) => name), why: whyUnread(chosen) });
  const entries = servers
    .flatMap(({ name, log }) => (log?.events ?? []).flatMap(({ at, text }) => (at === null ? [] : { at, name, text })))
    .filter(({ at }) => Date.parse(at) >= since)
    .toSorted((one, other) => Date.parse(one.at) - Date.parse(other.at));
  return {
    entries: entries.slice(Math.max(0, entries.length - tail)),
    files: servers.map(({ name, log }) => ({ name, file: log?.file ?? null })),
  };
}

function whyUnread(servers: readonly EndpointView[]): 'down' | 'stdout' | 'elsewhere' {
  if (servers.every((at) => at.get('speak')?.state !== 'resp')) return 'down';
  return servers.every((at) => at.config('logfile') === '') ? 'stdout' : 'elsewhere';
}
