import { serverKind } from '../../../facts/server-kind.ts';
import type { Target } from '../../../redis/target/index.ts';
import { withUsersWay } from '../../../run/managed.ts';
import { openTools, type Tools } from '../../../run/tools.ts';
import { type Group, type GroupServer, openGroup } from '../../../run/users/group.ts';
import { oneTarget } from '../../../stack/one-target.ts';
import type { World } from '../../command.ts';

interface Access extends Pick<Tools, 'target' | 'signal' | 'progress'> {
  group: Group;
  target: Target;
}

/** Calls `work` with all servers of a target. It may only ask: a change is a run with a journal. */
export async function withGroup<Result>(
  named: string | undefined,
  world: World,
  work: (access: Access) => Promise<Result>,
): Promise<Result> {
  const target = await oneTarget(named, world);
  let doing = 'Connecting';
  using _ = world.progress(() => doing);
  const progress = (text: string) => {
    doing = text;
  };
  const { environment, folder: project, signal } = world;
  await using tools = openTools({ project, environment, folder: '', target, signal, progress });
  const group = await openGroup(tools);
  const { at, info } = group.servers.at(-1) as GroupServer;
  return await work({ group, target, signal, progress }).catch((error) => {
    throw withUsersWay(error, at.name, serverKind({ host: target.fact.addresses[0]?.host, info }));
  });
}
