import { atRestart } from '../../../diagnose/causes/config/next-starts.ts';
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

/**
 * Keeps a promoted server from starting as a replica, which would replace its keys. `isPromoted`: its new container
 * loses the option. `mayLose`: it has no keys, or the user gives them up. Throws `run/not-possible`.
 */
export async function nextRole(
  at: EndpointView,
  { container, service, lines }: { container: Container; service: ProgramView | undefined; lines: Lines | null },
  mayLose: boolean,
  engine: EngineClient,
  signal: AbortSignal,
): Promise<{ isPromoted: boolean; keepsRole: boolean }> {
  const former = primaryAtStart(at, lines) ?? (atRestart(at)('replicaof')?.value || undefined);
  const source = service ? (service.setting('replicaof') ?? service.setting('slaveof')) : former;
  const asPlanned = { isPromoted: false, keepsRole: source === former };
  if (source === undefined || source.toLowerCase() === 'no one' || container.state !== 'running') return asPlanned;
  const role = at.info('role') ?? (await loggedRole(engine, container.id, signal));
  if (role === 'slave') return asPlanned;
  const line = lastLine(lines, 'replicaof', 'slaveof');
  if (service === undefined) {
    const config = (await engine.inspect(container.id))?.Config;
    if (role && !line && config && hasRoleOption(config)) return { isPromoted: true, keepsRole: true };
    if (line) refuseOldRole(at, lines);
  }
  if (mayLose) return { isPromoted: false, keepsRole: false };
  const starts = `\`${service?.name ?? container.name}\` starts as a replica of ${source.replace(' ', ':')}`;
  if (role === undefined)
    throw runErrors.notPossible({
      why: `${starts}, and nobody can log in to see whether it has become a primary`,
      instead: `Set REDIS_ADMIN_URL to the URL of an administrator. ${waiver}`,
    });
  throw runErrors.notPossible({
    why: `${at.subject} is a primary now, but ${starts}`,
    instead: `Remove replicaof from its command or its file. ${waiver}`,
  });
}

/** Each line of a server's log has its role: `1:M` or `1:S`. */
async function loggedRole(engine: EngineClient, id: string, signal: AbortSignal): Promise<string | undefined> {
  const log = await getLogs(engine.container(id).address, id, logLines, signal).catch(() => '');
  // With `loglevel warning`, a promotion leaves no line.
  const letter = [...log.matchAll(/^\d+:([MS]) [\w :.]+ \* /gm)].at(-1)?.[1];
  return letter && (letter === 'M' ? 'master' : 'slave');
}
