import { grantFor } from '../../data/group/missing-right.ts';
import { isUnknownCommand } from '../../redis/errors/reply.ts';
import { RedisError } from '../../redis/index.ts';
import type { Harm } from '../plan/operation.ts';
import type { Tools } from '../servers/tools.ts';
import { withPrimaries } from './primaries.ts';

/** DUMP of an empty string, in a format that every server reads. */
const emptyDump = Buffer.from('00000600cb7634c0fa2a9e49', 'hex');

const withoutUndo = 'To delete them for good, add --set save=no to a run, or --no-keep to `keys delete`.';

/** The harm of deleting keys that an undo couldn't bring back, because a primary refuses RESTORE. */
export async function foreseeRefusedUndo(pattern: string, database: number, tools: Tools): Promise<Harm[]> {
  // It writes nothing: the value has expired, and replaces no key. The pattern is a name that the user may use.
  const trial = ['RESTORE', pattern, '1', emptyDump, 'ABSTTL'];
  return withPrimaries(tools.target, database, tools.signal, async (servers) => {
    for (const { server } of servers) {
      const [reply] = await server.ask([trial]);
      if (!(reply instanceof RedisError)) continue;
      const grant = grantFor(reply.text, tools.target);
      if (grant === null && !isUnknownCommand(reply)) continue;
      const why = `${server.name} refuses RESTORE, so an undo couldn't bring the deleted keys back`;
      return [{ why, unless: grant === null ? withoutUndo : `${grant}\n${withoutUndo}` }];
    }
    return [];
  });
}
