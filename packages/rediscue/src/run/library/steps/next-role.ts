import { atRestart } from '../../../diagnose/causes/config/next-starts.ts';
import { placeText } from '../../../diagnose/causes/declared/places.ts';
import { placeOfSetting } from '../../../diagnose/causes/declared/server.ts';
import type { Container } from '../../../diagnose/causes/live/containers.ts';
import type { EndpointView, ProgramView } from '../../../diagnose/causes/view.ts';
import { getLogs } from '../../../diagnose/probes/runtime/engine-api.ts';
import type { EngineClient } from '../../engine-client.ts';
import { runErrors } from '../../errors.ts';
import { hasRoleOption } from '../../operations/containers/without-options.ts';
import { type Lines, lastLine } from '../../restart/lines.ts';
import { primaryAtStart, refuseOldRole } from '../../restart/refusals.ts';

const logLines = 50;
const waiver = 'If you can lose its keys, add --set accept-data-loss=yes';

export interface NextRole {
  /** Its new container loses the option. */
  isPromoted: boolean;
  keepsRole: boolean;
  demotedTo?: string;
  /** It is stopped, and starts as a replica. It may have been a primary, so its files are copied first. */
  stopped?: true;
}

/**
 * Keeps a promoted server from starting as a replica, which would replace its keys. `mayLose`: it has no keys, or the
 * user gives them up. Throws `run/not-possible`.
 */
export async function nextRole(
  at: EndpointView,
  { container, service, lines }: { container: Container; service: ProgramView | undefined; lines: Lines | null },
  mayLose: boolean,
  engine: EngineClient,
  signal: AbortSignal,
): Promise<NextRole> {
  const former = primaryAtStart(at, lines) ?? (atRestart(at)('replicaof')?.value || undefined);
  const config = service ? undefined : (await engine.inspect(container.id))?.Config;
  const hasOption = config !== undefined && hasRoleOption(config);
  const source = service
    ? (service.setting('replicaof') ?? service.setting('slaveof'))
    : (former ?? (hasOption ? 'its old primary' : undefined));
  const asPlanned = { isPromoted: false, keepsRole: source === former };
  if (source === undefined || source.toLowerCase() === 'no one') return asPlanned;
  const role = at.info('role') ?? ((await logsAsPrimary(engine, container.id, signal)) ? 'master' : undefined);
  const isStopped = !/^(running|paused)$/.test(container.state);
  const copied = isStopped && { stopped: true as const };
  // Nobody can ever log in to a stopped server, so a doubt doesn't keep it down.
  if (role === 'slave' || (role === undefined && isStopped)) return { ...asPlanned, ...copied };
  const line = lastLine(lines, 'replicaof', 'slaveof');
  if (service === undefined) {
    if (role && !line && hasOption) return { isPromoted: true, keepsRole: true };
    if (line) refuseOldRole(at, lines);
  }
  const primary = source.replace(/ (?=\d+$)/, ':');
  if (mayLose) return { isPromoted: false, keepsRole: false, ...copied, ...(role && { demotedTo: primary }) };
  const starts = `\`${service?.name ?? container.name}\` starts as a replica of ${primary}`;
  if (role === undefined)
    throw runErrors.notPossible({
      why: `${starts}, and nobody can log in to see whether it has become a primary`,
      instead:
        container.state === 'paused'
          ? 'Unpause it first: rediscue run restart-container'
          : `Set REDIS_ADMIN_URL to the URL of an administrator. ${waiver}`,
    });
  const place = service ? placeOfSetting(service, 'replicaof', 'slaveof') : line?.place;
  throw runErrors.notPossible({
    why: `${at.subject} is a primary now, but ${starts}`,
    instead: `Remove replicaof from ${place ? placeText(place) : 'its command'}, and run this again. ${waiver}`,
  });
}

/**
 * Each line of a server's log has its role: `1:M` or `1:S`. A log never shows that a server is still a replica: with
 * `loglevel warning`, a promotion leaves no line.
 */
async function logsAsPrimary(engine: EngineClient, id: string, signal: AbortSignal): Promise<boolean> {
  const log = await getLogs(engine.container(id).address, id, logLines, signal).catch(() => '');
  // A clean stop leaves a line at any level.
  const letter = [...log.matchAll(/^\d+:([MS]) [\w :.]+ (?:\* |# \w+ is now ready to exit)/gm)].at(-1)?.[1];
  return letter === 'M';
}
