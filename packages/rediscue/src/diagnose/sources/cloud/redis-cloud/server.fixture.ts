import type { World } from '../../../../../../../testbed/index.ts';
import { busy, type FakeRequest, type FakeResponse, startApi } from '../json-server.fixture.ts';

interface Subscription {
  id: number;
  databases: Record<string, unknown>[];
  /** What else its description has. */
  more?: Record<string, unknown>;
}

export interface RedisCloudAccount {
  pro?: Subscription[];
  essentials?: Subscription[];
  /** So many requests are refused first, for that many seconds. */
  refuses?: { times: number; seconds: string };
  hangs?: boolean;
  /** Every request, as `GET /v1/subscriptions`. */
  asked?: string[];
}

/**
 * Answers as the API of Redis Cloud: redis.io/docs/latest/operate/rc/api/api-reference. Accounts by their login,
 * `access key:secret key`.
 */
export const startRedisCloud = async (
  world: World,
  host: string,
  accounts: ReadonlyMap<string, RedisCloudAccount>,
): Promise<string> => {
  const api = await startApi(world, host, (asked) => {
    const { 'x-api-key': access, 'x-api-secret-key': secret } = asked.headers;
    const account = accounts.get(`${access}:${secret}`);
    if (!account) return { status: 401, says: { status: 401, error: 'Unauthorized' } };
    if (account.hangs) return 'never';
    if (account.refuses && account.refuses.times > 0) {
      account.refuses.times -= 1;
      return busy(account.refuses.seconds);
    }
    account.asked?.push(`${asked.method} ${asked.url.pathname}`);
    return answerOf(account, asked);
  });
  return `${api}/v1`;
};

const notFound: FakeResponse = { status: 404, says: { status: 404, error: 'Not Found' } };

function answerOf(account: RedisCloudAccount, { method, url, body }: FakeRequest): FakeResponse {
  const { pathname: path, searchParams: parameters } = url;
  const [, fixed, id, list, database] =
    /^\/v1\/(fixed\/)?subscriptions(?:\/(\d+)(\/databases)?(?:\/(\d+))?)?$/.exec(path) ?? [];
  if (!path.startsWith('/v1/') || !path.includes('subscriptions')) return notFound;
  const all = (fixed ? account.essentials : account.pro) ?? [];
  const known = list && !database ? ['offset', 'limit'] : [];
  if ([...parameters.keys()].some((name) => !known.includes(name)))
    return { status: 400, says: { error: 'Bad Request' } };
  if (id === undefined)
    return {
      status: 200,
      says: { accountId: 1001, subscriptions: all.map((each) => described(each, fixed !== undefined)) },
    };
  const subscription = all.find((each) => each.id === Number(id));
  if (!subscription) return notFound;
  const one = subscription.databases.find((each) => each.databaseId === Number(database));
  if (database !== undefined) return one ? changeOf(one, method, body) : notFound;
  if (!list) return { status: 200, says: described(subscription, fixed !== undefined) };
  const offset = Number(parameters.get('offset') ?? 0);
  const databases = subscription.databases.slice(offset, offset + Number(parameters.get('limit') ?? 100));
  // Behind the last page of Pro there is nothing; Essentials have an empty one.
  if (databases.length === 0 && !fixed) return notFound;
  const page = {
    subscriptionId: subscription.id,
    numberOfDatabases: databases.length,
    databases: databases.map(withoutPassword),
    links: [],
  };
  return { status: 200, says: { accountId: 1001, subscription: fixed ? page : [page], links: [] } };
}

const described = ({ id, databases, more }: Subscription, isFixed: boolean) => ({
  id,
  name: `subscription-${id}`,
  status: 'active',
  ...(isFixed ? {} : { publicEndpointAccess: true, numberOfDatabases: databases.length }),
  ...more,
});

/** Only the description of a single database has it. */
function withoutPassword(database: Record<string, unknown>): Record<string, unknown> {
  const { password: _, ...security } = (database.security ?? {}) as Record<string, unknown>;
  return { ...database, security };
}

function changeOf(database: Record<string, unknown>, method: string, body: string): FakeResponse {
  if (method === 'GET') return { status: 200, says: database };
  if (method !== 'PUT') return { status: 405, says: { error: 'Method Not Allowed' } };
  const { sourceIp, sourceIps = sourceIp, ...rest } = JSON.parse(body) as Record<string, unknown>;
  Object.assign(database, rest);
  if (sourceIps) database.security = { ...(database.security as object), sourceIps };
  return { status: 202, says: { taskId: 'e3a2', commandType: 'databaseUpdateRequest', status: 'received' } };
}
