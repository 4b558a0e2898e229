import { posix } from 'node:path';
import { namesOf } from '../../../data/backup/restore/data-folder.ts';
import { bytesIn } from '../../../diagnose/causes/config/own-file.ts';
import { imageFamily, isKnown, listed } from '../../../diagnose/causes/declared/server.ts';
import type { ProgramView } from '../../../diagnose/causes/define.ts';
import type { Container } from '../../../diagnose/causes/live/containers.ts';
import { isUsable, keyCounts } from '../../../diagnose/causes/live/index.ts';
import type { EndpointView } from '../../../diagnose/causes/view.ts';
import { outputIn } from '../../../diagnose/probes/runtime/container-exec.ts';
import type { EngineClient } from '../../engine-client.ts';
import { runErrors } from '../../errors.ts';
import { type Carried, dataPlaceIn, mountOf } from '../../operations/containers/carry-data.ts';

/** Where a container has its data; null if nothing says so. */
export async function dataOf(
  at: EndpointView,
  { id, state }: Container,
  engine: EngineClient,
  signal: AbortSignal,
): Promise<Carried | null> {
  const folder = at.config('dir');
  const isEmpty = !/^(running|paused)$/.test(state) || keyCounts(at)?.keys === 0;
  const read = await dataPlaceIn(engine, id, signal);
  if (folder === undefined)
    return read && { folder: read.folder, names: read.names, others: ['nodes.conf'], isEmpty, isInMemory: false };
  const others = [at.config('aclfile'), at.info('config_file'), at.config('cluster-config-file') ?? 'nodes.conf'];
  const names = {
    snapshot: at.config('dbfilename') ?? read?.names.snapshot ?? 'dump.rdb',
    log: at.config('appendfilename') ?? read?.names.log ?? 'appendonly.aof',
    logFolder: at.config('appenddirname') ?? read?.names.logFolder ?? 'appendonlydir',
    usesLog: at.info('aof_enabled') === '1',
  };
  const inFolder = others.flatMap((path) => (path ? posix.relative(folder, posix.resolve(folder, path)) : []));
  const inspected = await engine.inspect(id);
  const type = inspected && mountOf(inspected, folder)?.Type;
  // All that is in a volume moves. Another folder may be the whole project, or the whole container.
  const listing = type === 'volume' ? await outputIn(engine.container(id), ['ls', '-1A', folder], signal) : null;
  const all = new Set([...inFolder, ...(listing ?? '').split('\n')]);
  const isOther = (name: string) =>
    /^[^/]+$/.test(name) && !/^(temp|before)-/.test(name) && !namesOf(names).includes(name);
  return { folder, names, others: [...all].filter(isOther), isEmpty, isInMemory: type === 'tmpfs' };
}

/** Whether the service loads an append-only file; null if its files don't say. */
export function loadsLog(service: ProgramView): boolean | null {
  const isOfficial = imageFamily(service) !== 'bitnami' && isKnown(service);
  const appends = service.setting('appendonly') ?? (isOfficial ? 'no' : null);
  return appends === null ? null : appends.toLowerCase() === 'yes';
}

/** The limits that the service has in its files, and the running server doesn't. */
export const newLimits = (at: EndpointView, service: ProgramView): { name: string; from: string; to: string }[] =>
  ['maxmemory', 'maxmemory-policy', 'databases'].flatMap((name) => {
    const [from = '', to] = [at.config(name), service.setting(name)];
    return to === undefined || String(bytesIn(to) ?? to) === from ? [] : { name, from, to };
  });

/** Throws `run/not-possible` if a client that can log in now couldn't with the service's files. */
export function refuseLockout({ target }: EndpointView, service: ProgramView): void {
  const clients = target.project.targets
    .filter(({ entries }) => entries.some(isUsable))
    .flatMap(({ consumers }) => consumers)
    .filter(({ server }) => server?.program === service.subject && /^(other|none-given)$/.test(server.password ?? ''));
  if (clients.length > 0)
    throw runErrors.notPossible({
      why:
        `${service.place.file} gives \`${service.name}\` a password that would lock out ` +
        listed(clients.map(({ name }) => name)),
      instead: 'Give both the same password first, or add --set break-clients=yes',
    });
}
