import { CallFailed } from '../call.ts';
import { aws } from '../facts/aws.ts';
import { Keeper, nothingCollected } from '../facts/collected.ts';
import { at, type Json, list, text } from '../facts/json.ts';
import type { Part } from '../facts/schema.ts';
import type { Fault } from './errors.ts';
import { given, type Inquiry } from './inquiry.ts';

interface Kind {
  /** Its list in the answers, and in what `aws` prints. */
  key: string;
  /** `aws …` */
  command: string;
  operation: string;
  what: string;
  parameters?: Readonly<Record<string, string>>;
  /** The parameter for the next page. */
  marker: string;
}

const elastiCache: readonly Kind[] = [
  {
    key: 'ReplicationGroups',
    command: 'elasticache describe-replication-groups',
    operation: 'DescribeReplicationGroups',
    what: 'replication groups of ElastiCache',
    parameters: { MaxRecords: '100' },
    marker: 'Marker',
  },
  {
    key: 'CacheClusters',
    command: 'elasticache describe-cache-clusters --show-cache-node-info',
    operation: 'DescribeCacheClusters',
    what: 'clusters of ElastiCache',
    parameters: { MaxRecords: '100', ShowCacheNodeInfo: 'true' },
    marker: 'Marker',
  },
  {
    key: 'ServerlessCaches',
    command: 'elasticache describe-serverless-caches',
    operation: 'DescribeServerlessCaches',
    what: 'serverless caches of ElastiCache',
    parameters: { MaxResults: '50' },
    marker: 'NextToken',
  },
];

const memoryDb = { key: 'Clusters', command: 'memorydb describe-clusters', operation: 'DescribeClusters' };

/** A cache, and how `aws` shows it. */
export interface Cache {
  command: string;
  says: Json;
  instance: Part<'instances'>;
}

export interface Caches {
  all: Cache[];
  /** Nothing is missing: what isn't here doesn't exist. */
  isWhole: boolean;
  /** Lists that your account may not read, as `aws` says it. */
  denied: { command: string; says: string }[];
}

/**
 * All caches of the region. `usesMemoryDb`: the app's address is one of MemoryDB, so that this list has to be whole.
 */
export async function readCaches(inquiry: Inquiry, usesMemoryDb: boolean): Promise<Caches> {
  const { client } = inquiry;
  const denied: Caches['denied'] = [];
  const keepDenied = (command: string, operation: string) => (fault: Fault) => {
    if (fault.is !== 'denied') return false;
    const says = `An error occurred (${fault.code}) when calling the ${operation} operation: ${fault.message}`;
    denied.push({ command, says });
    return true;
  };
  const lists = elastiCache.map(async ({ key, command, operation, what, parameters, marker }) => {
    const found = await inquiry.all(
      what,
      async (next) => {
        const answer = await client.query('elasticache', operation, {
          ...parameters,
          ...(next === undefined ? {} : { [marker]: next }),
        });
        const result = at(answer, `${operation}Result`);
        return { entries: entriesIn(result, key), next: text(result, marker) };
      },
      keepDenied(command, operation),
    );
    return { caches: found.entries.flatMap((each) => cacheIn(key, command, each)), isWhole: found.isWhole };
  });
  const others = async () => {
    const { key, command, operation } = memoryDb;
    const found = await inquiry.all(
      'clusters of MemoryDB',
      async (next) => {
        const answer = await client.json('memorydb', operation, given({ MaxResults: 100, NextToken: next }));
        return { entries: entriesIn(answer, key), next: text(answer, 'NextToken') };
      },
      // Many accounts don't use it, and not every region has it.
      (fault) => !usesMemoryDb || keepDenied(command, operation)(fault),
    );
    const caches = found.entries.flatMap((each) => cacheIn(key, command, each));
    return { caches, isWhole: found.isWhole || !usesMemoryDb };
  };
  const all = await Promise.all([...lists, others()]);
  return { all: all.flatMap(({ caches }) => caches), isWhole: all.every((each) => each.isWhole), denied };
}

/** AWS also sends an empty list. Without any, it is no answer to this, and proves nothing. */
function entriesIn(answer: unknown, key: string): Json[] {
  if (!Array.isArray(at(answer, key))) throw new CallFailed('its answer is not as documented');
  return list(answer, key);
}

function cacheIn(key: string, command: string, document: Json): Cache[] {
  const says = { [key]: [document] };
  const [instance] = partsOf(says).instances;
  return instance === undefined ? [] : [{ command, says, instance }];
}

/** Converts an AWS document into the facts that causes judge. */
export function partsOf(document: Json) {
  const all = nothingCollected();
  aws(document, new Keeper(all, { file: '' }));
  return all;
}
