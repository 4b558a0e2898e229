import type { World } from '../../../../../../../testbed/index.ts';
import { busy, type FakeRequest, type FakeResponse, startApi } from '../json-server.fixture.ts';

export interface UpstashAccount {
  /** As `GET /redis/database/ID` describes them. */
  databases: Record<string, unknown>[];
  /** By their ids, as `GET /redis/stats/ID` has them. */
  stats?: Record<string, Record<string, unknown>>;
  /** So many requests are refused first, for that many seconds. */
  refuses?: { times: number; seconds: string };
  hangs?: boolean;
}

/** What only the description of a single database has. */
const onlyInDetail = new Set(['allowed_ip_ranges', 'password', 'rest_token', 'read_only_rest_token']);

/**
 * Answers as the API of Upstash: upstash.com/docs/devops/developer-api, and
 * github.com/upstash/terraform-provider-upstash for the list of addresses. Accounts by their login, `email:key`.
 */
export const startUpstash = (world: World, host: string, accounts: ReadonlyMap<string, UpstashAccount>) =>
  startApi(world, host, (asked) => {
    const [, basic = ''] = /^Basic (.+)$/.exec(asked.headers.authorization ?? '') ?? [];
    const account = accounts.get(Buffer.from(basic, 'base64').toString());
    if (!account) return { status: 401, says: { error: 'Unauthorized' } };
    if (account.hangs) return 'never';
    if (account.refuses && account.refuses.times > 0) {
      account.refuses.times -= 1;
      return busy(account.refuses.seconds);
    }
    return answerOf(account, asked);
  });

function answerOf({ databases, stats = {} }: UpstashAccount, { method, url, body }: FakeRequest): FakeResponse {
  const [, call = '', id] = /^\/v2\/redis\/([a-z-]+)(?:\/([\w-]+))?$/.exec(url.pathname) ?? [];
  const database = databases.find((each) => each.database_id === id);
  const known = call === 'database' ? ['credentials'] : [];
  if ([...url.searchParams.keys()].some((name) => !known.includes(name)))
    return { status: 400, says: { error: 'Bad Request' } };
  if (`${method} ${call}` === 'GET databases' && id === undefined)
    return {
      status: 200,
      says: databases.map((each) =>
        Object.fromEntries(Object.entries(each).filter(([name]) => !onlyInDetail.has(name))),
      ),
    };
  if (!database) return { status: 404, says: { error: 'database not found' } };
  switch (`${method} ${call}`) {
    case 'GET database': {
      const { password, rest_token, read_only_rest_token, ...rest } = database;
      const login = { password, rest_token, read_only_rest_token };
      return { status: 200, says: url.searchParams.get('credentials') === 'hide' ? rest : { ...rest, ...login } };
    }
    case 'GET stats':
      return { status: 200, says: { daily_net_commands: 7, total_monthly_requests: 7, ...stats[String(id)] } };
    case 'POST update-allowlist':
      database.allowed_ip_ranges = (JSON.parse(body) as { allowed_ips: string[] }).allowed_ips;
      return { status: 200, says: '"OK"' };
    default:
      return { status: 405, says: { error: 'Method Not Allowed' } };
  }
}
