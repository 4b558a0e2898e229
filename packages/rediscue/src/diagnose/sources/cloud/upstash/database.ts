import { allowedIn } from '../allowed.ts';
import { flag, type Json, list, number, portIn, text } from '../facts/json.ts';
import type { GivenFacts } from '../facts/schema.ts';

type Instance = NonNullable<GivenFacts['instances']>[number];
type Limit = NonNullable<Instance['limits']>[number];

const states: Readonly<Record<string, Instance['state']>> = {
  active: 'ready',
  suspended: 'stopped',
  passive: 'stopped',
};

/** A database as the API describes it: upstash.com/docs/devops/developer-api, `Database`. Null for other documents. */
export function instanceOf(database: Json): Instance | null {
  const id = text(database, 'database_id');
  const endpoint = text(database, 'endpoint');
  if (id === null) return null;
  const status = text(database, 'state');
  const modifying = text(database, 'modifying_state');
  return {
    provider: 'upstash',
    product: 'Upstash',
    name: text(database, 'database_name') ?? id,
    id,
    region: text(database, 'primary_region') ?? text(database, 'region'),
    status: modifying ?? status,
    state: modifying === null ? (states[status ?? ''] ?? 'unknown') : 'changing',
    // The first label alone, or the whole host.
    endpoints:
      endpoint === null
        ? []
        : [{ host: endpoint.includes('.') ? endpoint : `${endpoint}.upstash.io`, port: portIn(database, 'port') }],
    reach: 'public',
    tls: flag(database, 'tls'),
    allowed: allowedIn(database.allowed_ip_ranges),
    evicts: flag(database, 'eviction'),
    backedUp: flag(database, 'daily_backup_enabled'),
  };
}

/**
 * Free databases have 500,000 commands a month, and older ones 10,000 a day. The API gives the number, and not the time
 * that it is for.
 */
const dailyAtMost = 100_000;

/** How much of the plan is used: `DatabaseStats` there. */
export function limitsOf(database: Json, stats: Json): Limit[] {
  const commands = number(database, 'db_request_limit');
  const isDaily = commands !== null && commands <= dailyAtMost;
  const found: [Limit['of'], Limit['per'], number | null, number | null][] = [
    [
      'commands',
      isDaily ? 'day' : 'month',
      number(stats, isDaily ? 'daily_net_commands' : 'total_monthly_requests'),
      commands,
    ],
    ['data', null, number(stats, 'current_storage'), number(database, 'db_disk_threshold')],
    ['bandwidth', 'day', number(stats, 'dailybandwidth'), number(database, 'db_daily_bandwidth_limit')],
    ['connections', null, number(list(stats, 'connection_count').at(-1), 'y'), number(database, 'db_max_clients')],
    // Only what is paid by use has a budget.
    [
      'budget',
      'month',
      number(stats, 'total_monthly_billing'),
      text(database, 'type') === 'payg' ? number(database, 'budget') : null,
    ],
  ];
  return found.flatMap(([of, per, used, limit]) =>
    used !== null && limit !== null && limit > 0 ? [{ of, per, used, limit }] : [],
  );
}
