import { atRestart } from '../../../diagnose/judge/causes/config/next-starts.ts';
import { placeText } from '../../../diagnose/judge/causes/declared/places.ts';
import { isWhole, placeOfSetting } from '../../../diagnose/judge/causes/declared/server.ts';
import type { Container } from '../../../diagnose/judge/causes/live/containers.ts';
import type { EndpointView, ProgramView } from '../../../diagnose/judge/causes/view.ts';
import { isPlain } from '../../../diagnose/sources/probes/runtime/container-start.ts';
import { getLogs } from '../../../diagnose/sources/probes/runtime/engine-api.ts';
import { readInspect } from '../../../diagnose/sources/probes/runtime/inspect.ts';
import { runErrors } from '../../contract/errors.ts';
import type { ExpectedRole } from '../../operations/containers/keep-keys.ts';
import { type Lines, lastLine } from '../../restart/lines.ts';
import { primaryAtStart, refuseOldRole } from '../../restart/refusals.ts';
import type { EngineClient } from '../../runners/containers/engine-client.ts';
import { hasRoleOption } from '../../runners/containers/without-options.ts';

const logLines = 50;
const waiver = 'As a replica, it loses its keys and refuses writes. To accept that, add --set accept-data-loss=yes';

interface Start {
  container: Container;
  service: ProgramView | undefined;
  lines: Lines | null;
}

interface NextRole {
  /** Its new container loses the option. */
  isPromoted: boolean;
  keepsRole: boolean;
  demotedTo?: string;
}

export const isStopped = ({ state }: Container): boolean => !/^(running|paused)$/.test(state);

/** The role that a stopped server is expected to start with. */
export async function expectedRole(
  at: EndpointView,
  { container, service, lines }: Start,
  engine: EngineClient,
): Promise<ExpectedRole> {
  const source = service ? replicaOf(service) : formerPrimary(at, lines);
  if (source !== undefined && source.toLowerCase() !== 'no one') return 'replica';
  const old = readInspect(await engine.inspect(container.id));
  const isRead = old && isPlain(old) && lines !== null && (!service || (isWhole(service) && !service.isBuilt));
  return isRead ? 'primary' : 'unknown';
}

const replicaOf = (service: ProgramView) => service.setting('replicaof') ?? service.setting('slaveof');

const formerPrimary = (at: EndpointView, lines: Lines | null) =>
  primaryAtStart(at, lines) ?? (atRestart(at)('replicaof')?.value || undefined);

/**
 * Keeps a promoted server from starting as a replica, which would replace its keys. `mayLose`: it has no keys, or the
 * user gives them up. Throws `run/not-possible`.
 */
export async function nextRole(
  at: EndpointView,
  { container, service, lines }: Start,
  mayLose: boolean,
  engine: EngineClient,
  signal: AbortSignal,
): Promise<NextRole> {
  const former = formerPrimary(at, lines);
  const config = service ? undefined : (await engine.inspect(container.id))?.Config;
  const hasOption = config !== undefined && hasRoleOption(config);
  const source = service ? replicaOf(service) : (former ?? (hasOption ? 'its old primary' : undefined));
  const asPlanned = { isPromoted: false, keepsRole: source === former };
  if (source === undefined || source.toLowerCase() === 'no one') return asPlanned;
  const role = at.info('role') ?? ((await logsAsPrimary(engine, container.id, signal)) ? 'master' : undefined);
  // Nobody can ever log in to a stopped server, so a doubt doesn't keep it down.
  if (role === 'slave' || (role === undefined && isStopped(container))) return asPlanned;
  const line = lastLine(lines, 'replicaof', 'slaveof');
  if (service === undefined) {
    if (role && !line && hasOption) return { isPromoted: true, keepsRole: true };
    if (line) refuseOldRole(at, lines);
  }
  const primary = source.replace(/ (?=\d+$)/, ':');
  if (mayLose) return { isPromoted: false, keepsRole: false, ...(role && { demotedTo: primary }) };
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
