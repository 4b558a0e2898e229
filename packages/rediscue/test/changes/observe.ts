import type { Redis } from 'ioredis';
import { infoOf } from './connect.ts';
import { type Items, itemsOf } from './items.ts';
import type { Stage } from './stage.ts';

export interface ServerState {
  port: number;
  settings: Readonly<Record<string, string>>;
  /** The rules and password hashes of each user. */
  users: Readonly<Record<string, string>>;
  /** Null for a primary. */
  isLinked: boolean | null;
}

export interface Observation {
  items: Items;
  servers: readonly ServerState[];
}

/** Reads everything that a change could touch. Throws while a server is down or loading. */
export async function observe(stage: Stage): Promise<Observation> {
  const servers = await Promise.all(stage.servers.map((server) => stage.on(server, (redis) => stateOf(redis))));
  const primaries = await stage.primaries();
  // A replica without a link may have the only copy. Nodes of a cluster refuse to show theirs.
  const copies = stage.servers.filter((_, index) => servers[index]?.isLinked === false && stage.topology !== 'cluster');
  const items = await Promise.all([...copies, ...primaries].map((server) => stage.on(server, itemsOf)));
  // A drill that is killed leaves its own keys, which expire.
  const isOfDrill = ([name, value]: [string, string]) => name.includes('rediscue:drill:') && value.endsWith('soon');
  return { items: new Map(items.flatMap((each) => [...each].filter((item) => !isOfDrill(item)))), servers };
}

/**
 * Redis lists some settings twice, under other names. `daemonize` only says who has started it, and the default user
 * shows which passwords are valid, whatever `requirepass` says.
 */
const skipped = /slave|ziplist|^lua-time-limit$|^primary|^daemonize$|^requirepass$/;

async function stateOf(redis: Redis): Promise<ServerState> {
  const { loading, tcp_port: port, master_link_status: link } = await infoOf(redis);
  if (loading !== '0') throw new Error(`the server on port ${port} is loading its data`);
  const words = (await redis.call('CONFIG', 'GET', '*')) as string[];
  const settings = words.flatMap((name, at) => (at % 2 === 0 && !skipped.test(name) ? [[name, words[at + 1]]] : []));
  const users = ((await redis.call('ACL', 'LIST')) as string[]).map((line) => {
    const [, name, ...rules] = line.split(' ');
    // Redis adds this flag when it reads a user from a file.
    const sorted = rules.filter((rule) => rule !== 'sanitize-payload').toSorted();
    return [name, sorted.join(' ')];
  });
  return {
    port: Number(port),
    settings: Object.fromEntries(settings),
    users: Object.fromEntries(users),
    isLinked: link === undefined ? null : link === 'up',
  };
}

export const savesData = ({ settings }: ServerState): boolean => settings.appendonly === 'yes' || settings.save !== '';
