import { type Json, text } from '../facts/json.ts';
import type { Listener } from '../provider.ts';
import type { Place } from './place.ts';
import { whyOf } from './resources.ts';

export interface Caches {
  all: Json[];
  /** Both kinds were listed: what is not there does not exist in this subscription. */
  isWhole: boolean;
}

const kinds = [
  { version: 'Microsoft.Cache/redis', title: 'Azure Cache for Redis', command: 'az redis list' },
  { version: 'Microsoft.Cache/redisEnterprise', title: 'Azure Managed Redis', command: 'az redisenterprise list' },
] as const;

/** Azure Cache for Redis and Azure Managed Redis, as the subscription lists them. */
export async function cachesOf({ resources, root }: Place, listener: Listener): Promise<Caches> {
  const lists = await Promise.all(
    kinds.map(async ({ version, title }) => {
      try {
        return await resources.all(`${root}/providers/${version}`, version);
      } catch (error) {
        listener.miss(`the instances of ${title}`, whyOf(error));
        return null;
      }
    }),
  );
  return { all: lists.flatMap((each) => each ?? []), isWhole: lists.every((each) => each !== null) };
}

const isManaged = (cache: Json): boolean => /redisEnterprise/i.test(text(cache, 'id') ?? '');

/** A new instance may have no address yet, but it is known which one it gets. */
export function hostOf(cache: Json): string {
  const region = (text(cache, 'location') ?? '').replace(/\s/g, '');
  const coming = isManaged(cache) ? `${region}.redis.azure.net` : 'redis.cache.windows.net';
  return (text(cache, 'properties', 'hostName') ?? `${text(cache, 'name')}.${coming}`).toLowerCase();
}

/** Reports an instance that the project uses, with its firewall, or its database. */
export async function reportCache(cache: Json, { resources, subscription }: Place, listener: Listener): Promise<void> {
  const [id, name] = [text(cache, 'id') ?? '', text(cache, 'name') ?? ''];
  const { version, command } = kinds[isManaged(cache) ? 1 : 0];
  const parts = [
    isManaged(cache) ? ['databases', 'the database'] : ['firewallRules', 'the firewall'],
    ...(text(cache, 'properties', 'publicNetworkAccess') === 'Disabled'
      ? [['privateEndpointConnections', 'the private endpoints']]
      : []),
  ] as [string, string][];
  const more = await Promise.all(
    parts.map(async ([key, what]) => {
      try {
        return [[key, await resources.all(`${id}/${key}`, version)]];
      } catch (error) {
        listener.miss(`${what} of ${name}`, whyOf(error));
        return [];
      }
    }),
  );
  const properties = { ...(cache.properties as Json), ...Object.fromEntries(more.flat()) };
  listener.report({ asked: `${command} --subscription ${subscription}`, says: { ...cache, properties } });
}
