import { listed } from '../../../../common/text/listed.ts';
import type { Queues } from '../../../../facts/queues/queues.ts';
import { parseKeyspace } from '../../../../redis/index.ts';
import type { ServerView } from '../../../sources/probes/server/server-view.ts';
import type { Client, Source } from './library.ts';
import type { QueueServer } from './lookup.ts';
import { QueueReader } from './reader.ts';

type Info = ReadonlyMap<string, string>;
type Waiting = NonNullable<Queues['inOtherDatabases']>;

interface OtherDatabase {
  /** Its queues with waiting jobs, by the first reading. */
  waiting: Waiting;
  read(info: Info, clients: Source['clients']): Promise<Waiting>;
}

/** All others of a server with the usual 16. */
const maxDatabases = 15;
/** What the second reading and the rest of the diagnosis need. */
const spareMs = 2000;

const addingCommands = ['lpush', 'rpush', 'xadd', 'zadd', 'restore'];

/** False if no job has been added since the server started, and it has loaded none. */
const mayHaveJobs = (info: Info): boolean =>
  !info.keys().some((field) => field.startsWith('cmdstat_')) ||
  addingCommands.some((command) => info.has(`cmdstat_${command}`)) ||
  info.get('rdb_last_load_keys_loaded') !== '0' ||
  info.get('aof_enabled') !== '0';

/** The databases beside the app's in which jobs wait. Apps often keep their queues apart from their cache. */
export async function otherDatabases(
  asked: QueueServer,
  info: Info,
  clients: readonly Client[] | null,
  { context, target, subject, isCluster }: ServerView,
): Promise<OtherDatabase[]> {
  // The agent watches only the databases that it was given.
  if (isCluster || context.options.knownQueues !== undefined || !mayHaveJobs(info)) return [];
  // A queue never expires.
  const others = parseKeyspace(info).filter(
    ({ database, keys, expires }) => keys > expires && database !== (target.fact.database ?? 0),
  );
  const found: OtherDatabase[] = [];
  for (const [index, { database }] of others.entries()) {
    const reader = new QueueReader({ ...asked, otherDatabase: database }, info, database);
    const hasRoom = index < maxDatabases && context.remaining() > Math.min(spareMs, context.options.budgetMs / 2);
    const sample = hasRoom ? await reader.sample() : null;
    if (sample === null) {
      const rest = others.slice(index).map((each) => `${each.database}`);
      context.skip(
        `the queues in ${rest.length === 1 ? 'database' : 'databases'} ${listed(rest)} of ${subject}`,
        `${hasRoom ? 'the server refuses scripts or SELECT' : 'that would take too long'}. ` +
          `\`rediscue top -n ${database}\` reads them`,
      );
      break;
    }
    const here = clients?.filter((each) => each.database === database) ?? null;
    if (!(await reader.find({ info, ...sample, clients: here, steps: 1 }))) continue;
    const read: OtherDatabase['read'] = async (...now) =>
      (await reader.read(...now)).queues.filter(({ waiting }) => waiting !== 0).map((each) => ({ ...each, database }));
    const waiting = await read(info, async () => clients);
    if (waiting.length > 0) found.push({ waiting, read });
  }
  return found;
}
