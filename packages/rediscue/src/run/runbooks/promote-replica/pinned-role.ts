import { replicaAtStart } from '../../../diagnose/judge/causes/config/next-starts.ts';
import { includedLine, isReplicaByArgument } from '../../../diagnose/judge/causes/config/server-start.ts';
import { placeText } from '../../../diagnose/judge/causes/declared/places.ts';
import { whyNotRewritten } from '../../../diagnose/judge/causes/fixes/saving-way.ts';
import { canRewrite } from '../../../diagnose/judge/causes/fixes/server.ts';
import { runningContainer } from '../../../diagnose/judge/causes/live/containers.ts';
import type { EndpointView } from '../../../diagnose/judge/causes/view.ts';
import { runErrors } from '../../contract/errors.ts';
import { runsOf } from '../../journal/records.ts';
import type { Situation } from '../../plan/runbook.ts';
import { argumentsOf } from '../../saving/arguments.ts';
import { canEdit } from '../../saving/edit-lines.ts';
import { roleFileOf } from '../../saving/mounted-role.ts';
import { findRoleCommand } from '../../saving/role-command.ts';
import { runningStartOf } from '../../saving/running-start.ts';

/** Neither it nor we can write its role into its container's file. */
export const isReadOnly = (at: EndpointView, project: string): boolean =>
  runningContainer(at) !== undefined &&
  (canRewrite(at) === false || whyNotRewritten(at) !== null) &&
  roleFileOf(at, project) === undefined;

/** Where a replica gets its role at each start, if a run can't change that. */
async function findPin(at: EndpointView, name: string, { project, tools }: Situation): Promise<string | null> {
  if (findRoleCommand(at, project) !== undefined) return null;
  const atStart = replicaAtStart(at);
  if (atStart?.from === 'option' || (atStart && isReadOnly(at, project)))
    return atStart.place ? placeText(atStart.place) : 'its start command';
  const start = await runningStartOf(await tools.server(name), []);
  if (argumentsOf(start, runsOf(project)).replicaof?.isSure || isReplicaByArgument(start)) return 'its start command';
  const line = includedLine(start, 'replicaof');
  const isOverruled = canEdit(start.file, start.info) && Number.parseInt(start.info('redis_version') ?? '', 10) >= 7;
  return line === null || isOverruled ? null : placeText(line.place);
}

/**
 * After a restart, such a replica would copy its old primary again, which copies it by then. Both would refuse writes.
 * Only a primary that works leaves the time to prevent that. Throws `run/not-possible`.
 */
export async function refuseRing(at: EndpointView, name: string, primary: string, situation: Situation): Promise<void> {
  const pin = await findPin(at, name, situation);
  if (pin === null) return;
  throw runErrors.notPossible({
    why:
      `${name} gets \`replicaof\` from ${pin}. After its next restart, it and ${primary} would copy each other, and ` +
      'refuse all writes',
    instead:
      'Move `replicaof` into a redis.conf of its own that it can write, restart it, and run this again.\n' +
      `If you switch back before it restarts: rediscue run promote-replica --set to=${name} --set temporary=yes`,
  });
}
