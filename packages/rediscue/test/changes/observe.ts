import type { Redis } from 'ioredis';
import { eventually } from '../../../../testbed/index.ts';
import { type Access, rightsOf } from './access.ts';
import { infoOf } from './connect.ts';
import { type Items, itemsOf } from './items.ts';
import type { Stage } from './stage.ts';

export interface ServerState extends Access {
  port: number;
  settings: Readonly<Record<string, string>>;
  /** Null for a primary. */
  isLinked: boolean | null;
}

export interface Observation {
  items: Items;
  servers: readonly ServerState[];
}

/** A drill that is killed leaves its own keys, which expire. */
export const isOfDrill = ([name, value]: [string, string]) =>
  name.includes('rediscue:drill:') && value.endsWith('soon');

export const statesOf = (stage: Stage): Promise<ServerState[]> =>
  Promise.all(
    stage.servers.map((server) => stage.on(server, (redis) => stateOf(redis, server.port, stage.configCommand))),
  );

/** Reads everything that a change could touch. Throws while a server is down or loading. */
async function observe(stage: Stage, deleted: ReadonlySet<string>): Promise<Observation> {
  const servers = await statesOf(stage);
  const primaries = await stage.primaries();
  // A replica without a link may have the only copy. Nodes of a cluster refuse to show theirs.
  const copies = stage.servers.filter((_, index) => servers[index]?.isLinked === false && stage.topology !== 'cluster');
  const items = await Promise.all([...copies, ...primaries].map((server) => stage.on(server, itemsOf)));
  // Such a replica hasn't heard of what the app has deleted since.
  for (const copy of items.slice(0, copies.length)) for (const key of deleted) copy.delete(key);
  return { items: new Map(items.flatMap((each) => [...each].filter((item) => !isOfDrill(item)))), servers };
}

export const areLinked = (servers: readonly ServerState[]): boolean =>
  servers.every(({ isLinked }) => isLinked !== false);

/** A restart has given a replica without a link the right password again, as an argument does. */
export const isAboutToLink = (before: readonly ServerState[], after: readonly ServerState[]): boolean =>
  after.some(
    ({ port, isLinked, settings: { masterauth } }) =>
      isLinked === false &&
      before.some((old) => old.port === port && old.settings.masterauth !== masterauth) &&
      after.some((primary) => primary.isLinked === null && primary.settings.requirepass === masterauth),
  );

/** The same, once all servers can be read. It waits for the replicas' links for as long as there is hope. */
export async function settled(
  stage: Stage,
  deleted: ReadonlySet<string>,
  waitsForLinks: boolean,
  withinMs = stage.patienceMs,
): Promise<Observation> {
  // The observation shows a link that stays down.
  if (waitsForLinks) await stage.untilLinked().catch(() => undefined);
  return await eventually('all servers can be read', () => observe(stage, deleted), { withinMs });
}

/** Redis lists some settings twice, under other names. `daemonize` only says who has started it. */
const skipped = /slave|ziplist|^lua-time-limit$|^primary|^daemonize$/;

export async function stateOf(redis: Redis, port: number, configCommand: string): Promise<ServerState> {
  const { loading, master_link_status: link } = await infoOf(redis);
  if (loading !== '0') throw new Error(`the server on port ${port} is loading its data`);
  const words = (await redis.call(configCommand, 'GET', '*')) as string[];
  const settings = words.flatMap((name, at) => (at % 2 === 0 && !skipped.test(name) ? [[name, words[at + 1]]] : []));
  const users = ((await redis.call('ACL', 'LIST')) as string[]).map((line) => {
    const [, name, ...rules] = line.split(' ');
    // Redis adds this flag when it reads a user from a file.
    const sorted = rules.filter((rule) => rule !== 'sanitize-payload').toSorted();
    return [name, sorted.join(' ')];
  });
  const values: Record<string, string> = Object.fromEntries(settings);
  // Rules for snapshots add up, and one that is there twice does nothing more.
  const save = [...new Set(values.save?.match(/\d+ \d+/g))].join(' ');
  return {
    port,
    settings: { ...values, save },
    users: Object.fromEntries(users),
    rights: await rightsOf(
      redis,
      users.map(([name = '']) => name),
    ),
    isLinked: link === undefined ? null : link === 'up',
  };
}

export const savesData = ({ settings }: ServerState): boolean => settings.appendonly === 'yes' || settings.save !== '';
