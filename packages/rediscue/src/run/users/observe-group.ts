import { openServer } from '../../diagnose/sources/probes/open-server.ts';
import { type Observation, observe } from '../acl/index.ts';
import type { Tools } from '../tools.ts';
import type { Group } from './group.ts';

/** Watches the clients of all servers at the same time. */
export const observeGroup = (
  { servers }: Group,
  ms: number,
  { target, signal }: Pick<Tools, 'target' | 'signal'>,
): Promise<Observation[]> =>
  Promise.all(
    servers.map(({ at, endpoint, table }) =>
      observe(at, async () => (await openServer(endpoint, target, signal)).connection, table, ms, signal),
    ),
  );
