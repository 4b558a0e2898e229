import { alertRules } from '../../diagnose/judge/causes/alerts/index.ts';
import type { Sample } from '../metrics/sample.ts';
import type { Subject } from '../subject.ts';
import { type Alert, type Alerts, nextAlerts, withoutUnwatched } from './alerts.ts';
import { judgeRules } from './judge.ts';
import { Series } from './series.ts';

interface Server {
  group: string;
  host: string;
  name: string;
  role?: 'master' | 'slave';
  isClustered?: boolean;
  replicas?: number;
  isDown?: boolean;
  /** Nobody asks it. */
  isSilent?: boolean;
  /** Beyond those of a healthy server. */
  values?: Readonly<Record<string, number>>;
}

const rules = Object.values(alertRules).flat();

/** Servers that exist only as numbers, watched as the agent does: each answers at its own moment of every round. */
export class Fleet {
  series = new Series();
  alerts: Alerts = { at: 0, alerts: [] };
  readonly servers: Server[];
  readonly deadHosts = new Set<string>();
  /** What people were told: alerts that fire and belong to nothing bigger, and that these are over. */
  readonly said: string[] = [];
  #second = 1_800_000_000;

  constructor(servers: readonly Server[]) {
    this.servers = servers.map((each) => ({ ...each }));
  }

  /** Lets time pass, and returns what people were told in it. */
  run(seconds: number, everySeconds = 1): string[] {
    const before = this.said.length;
    for (let passed = 0; passed < seconds; passed += everySeconds) {
      this.#second += everySeconds;
      this.servers.forEach((server, index) => {
        const at = this.#second * 1000 + Math.floor((900 * index) / this.servers.length);
        if (!server.isSilent) this.series.record(subjectOf(server), at, this.#samplesOf(server));
        // The agent judges while others are still asked.
        if (index % 20 === 0) this.#judge(at);
      });
      for (const host of new Set(this.servers.map((each) => each.host))) {
        const up = { name: 'up', value: this.deadHosts.has(host) ? 0 : 1 };
        this.series.record({ kind: 'host', group: '', host, instance: host }, this.#second * 1000 + 950, [up]);
      }
      this.#judge(this.#second * 1000 + 999);
    }
    return this.said.slice(before);
  }

  server(name: string): Server {
    const found = this.servers.find((each) => each.name === name);
    if (found === undefined) throw new Error(`no server is called ${name}`);
    return found;
  }

  forget(name: string): void {
    const server = this.server(name);
    this.servers.splice(this.servers.indexOf(server), 1);
    this.series.forget(subjectOf(server));
  }

  /** Somebody has changed which servers are in use. */
  change(): void {
    this.alerts = withoutUnwatched(this.alerts);
  }

  firing(): Alert[] {
    return this.alerts.alerts.filter(({ state }) => state === 'firing');
  }

  /** Time in which the agent itself stands still. */
  pause(seconds: number): void {
    this.#second += seconds;
  }

  /** As a new process of the agent, with what the old one stored. */
  restartAgent(): void {
    const stored = JSON.stringify({ series: this.series.export(), alerts: this.alerts });
    const { series, alerts } = JSON.parse(stored) as { series: ReturnType<Series['export']>; alerts: Alerts };
    this.series = new Series();
    this.series.restore(series);
    this.alerts = alerts;
  }

  #judge(at: number): void {
    const before = new Map(this.alerts.alerts.map((alert) => [alert.key, isNotified(alert)]));
    this.alerts = nextAlerts(this.alerts, judgeRules(rules, this.series, at));
    for (const alert of this.alerts.alerts) {
      const wasSaid = before.get(alert.key) === true;
      const { group = '', host = '', instance = '' } = alert.labels;
      const name = `${alert.rule} ${instance || group || host}`;
      if (wasSaid && alert.state === 'resolved') this.said.push(`resolved ${name}`);
      else if (!wasSaid && isNotified(alert)) this.said.push(`${alert.wake} ${name}`);
    }
  }

  #samplesOf({
    name,
    host,
    role = 'master',
    isClustered = false,
    replicas = 0,
    isDown = false,
    values = {},
  }: Server): Sample[] {
    if (isDown || this.deadHosts.has(host)) return [{ name: 'redis_up', value: 0 }];
    const running = this.#second - 1_700_000_000 + name.length;
    return [
      { name: 'redis_instance_info', labels: { role, maxmemory_policy: 'noeviction' }, value: 1 },
      ...Object.entries({
        redis_up: 1,
        redis_start_time_seconds: 1_700_000_000,
        redis_exporter_last_scrape_ping_time_seconds: 0.0004,
        redis_connected_slaves: replicas,
        redis_cluster_enabled: Number(isClustered),
        ...(isClustered ? { redis_cluster_state: 1 } : {}),
        ...(role === 'slave' ? { redis_master_link_up: 1, redis_master_sync_in_progress: 0 } : {}),
        redis_memory_used_bytes: 1_000_000,
        redis_memory_max_bytes: 0,
        redis_connected_clients: 10,
        redis_max_clients: 10_000,
        redis_keyspace_hits_total: running * 100,
        redis_keyspace_misses_total: running,
        redis_commands_processed_total: running * 200,
        redis_total_error_replies: 7,
        redis_rejected_connections_total: 0,
        redis_rdb_last_bgsave_status: 1,
        redis_aof_last_write_status: 1,
        redis_aof_last_bgrewrite_status: 1,
        ...values,
      }).map(([metric, value]) => ({ name: metric, value })),
    ];
  }
}

const isNotified = ({ state, explainedBy, wake }: Alert): boolean =>
  state === 'firing' && explainedBy === null && wake !== 'log';

const subjectOf = ({ group, host, name }: Server): Subject => ({ kind: 'server', group, host, instance: name });
