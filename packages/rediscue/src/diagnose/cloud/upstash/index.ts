import { isObject } from '../../../common/is-object.ts';
import { call } from '../call.ts';
import type { Json } from '../facts/json.ts';
import type { GivenFacts } from '../facts/schema.ts';
import type { Around, Cloud, Listener } from '../provider.ts';
import { whyNot } from '../why-not.ts';
import { instanceOf, limitsOf } from './database.ts';
import { type Login, loginOf } from './login.ts';

/** The client has no variable for another address. */
const apiOf = ({ environment }: Around): string => environment.REDISCUE_UPSTASH_API || 'https://api.upstash.com';

export const upstash: Cloud = { title: 'Upstash', lookUp };

async function lookUp(around: Around, listener: Listener): Promise<void> {
  const login = await loginOf(around);
  if (typeof login === 'string') return listener.miss('Upstash', login);
  const ask = askWith(login, around);
  let databases: Json[];
  try {
    const answer = await ask('/v2/redis/databases');
    if (!Array.isArray(answer)) return listener.miss('Upstash', 'its answer is no list of databases');
    databases = answer.filter(isObject);
  } catch (error) {
    return listener.miss(
      'Upstash',
      whyNot(error, 'run `upstash login` with a key of https://console.upstash.com/account/api'),
    );
  }
  const listed = databases.flatMap((database) => {
    const instance = instanceOf(database);
    return instance === null ? [] : [{ database, instance }];
  });
  const facts: GivenFacts = {
    schema: 1,
    instances: listed.map(({ instance }) => instance),
    listings: [{ provider: 'upstash', kind: 'instance' }],
  };
  listener.tell({ asked: 'upstash redis list', says: facts });
  const hosts = new Set(around.hosts.map((host) => host.toLowerCase()));
  const used = listed.filter(({ instance }) => instance.endpoints?.some(({ host }) => hosts.has(host.toLowerCase())));
  await Promise.all(used.map(({ database }) => lookCloser(database, ask, listener)));
}

type Ask = (path: string) => Promise<unknown>;

const askWith =
  ({ email, key }: Login, around: Around): Ask =>
  (path) =>
    call(apiOf(around) + path, {
      headers: { authorization: `Basic ${Buffer.from(`${email}:${key}`).toString('base64')}` },
      signal: around.signal,
    });

/** The list leaves out who may connect, and how much of the plan is used. */
async function lookCloser(listed: Json, ask: Ask, listener: Listener): Promise<void> {
  const id = encodeURIComponent(String(listed.database_id));
  try {
    const [database, stats] = await Promise.all([
      ask(`/v2/redis/database/${id}?credentials=hide`),
      ask(`/v2/redis/stats/${id}`),
    ]);
    if (!isObject(database) || !isObject(stats)) throw new TypeError('its answer describes no database');
    const instance = instanceOf({ ...listed, ...database });
    if (instance === null) return;
    const facts: GivenFacts = { schema: 1, instances: [{ ...instance, limits: limitsOf(database, stats) }] };
    listener.tell({ asked: `upstash redis stats --db-id ${id}`, says: facts });
  } catch (error) {
    listener.miss(`the limits of ${String(listed.database_name)} at Upstash`, whyNot(error, 'run `upstash login`'));
  }
}
