import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { dayMs } from '../../../common/time/duration.ts';
import { wrongNow } from '../../agent/status.ts';
import type { BackupList } from '../../backups/desk.ts';
import type { Overview } from '../../overview/contract.ts';
import { type OverviewInput, overviewOf } from '../../overview/index.ts';
import { startCommand } from '../../overview/start-command.ts';
import type { Due } from '../../overview/upcoming.ts';
import { serverDetails } from '../../servers/details.ts';
import type { Watching } from './watching.ts';

const patienceMs = 1_000;
/** Forecasts read a month of several series: of many servers, those of the first ones have to do. */
const forecastServers = 10;

/** If systemd started the agent, its unit has more details. Terminals and CI jobs only inherit its variable. */
const command =
  process.env.INVOCATION_ID === undefined || process.ppid !== 1
    ? startCommand(process.cwd(), process.argv.slice(2))
    : 'systemctl status rediscue-watch';

/** An answer that several may get: it is made again when it is older than `forMs`. */
class CachedAnswer<T> {
  readonly #forMs: number;
  #at = Number.NEGATIVE_INFINITY;
  #answer: Promise<T> | null = null;

  constructor(forMs: number) {
    this.#forMs = forMs;
  }

  get(now: number, make: () => Promise<T>): Promise<T> {
    // The clock may have been set back.
    if (this.#answer === null || Math.abs(now - this.#at) >= this.#forMs) {
      this.#at = now;
      this.#answer = make();
    }
    return this.#answer;
  }
}

const keptFor = () => ({
  overview: new CachedAnswer<Overview>(900),
  past: new CachedAnswer<Pick<OverviewInput, 'events' | 'incidents'>>(3_000),
  limits: new CachedAnswer<Due[]>(60_000),
});
/** One for each agent, however many people look at it. */
const kept = new WeakMap<Watching['agent'], ReturnType<typeof keptFor>>();

export function latestOverview(watching: Watching): Promise<Overview> {
  const { agent, channels, pauses, due, knowsDeployments, waiting } = watching;
  const own = kept.getOrInsertComputed(agent, () => keptFor());
  const now = Date.now();
  return own.overview.get(now, async () => {
    const past = await own.past.get(now, () => pastOf(watching, now));
    const limits = agent.open.length > 0 ? [] : await soon(own.limits.get(now, () => limitsOf(watching, now)));
    return overviewOf({
      now,
      host: hostname(),
      command,
      agent,
      ...past,
      backups: defaultBackups(watching),
      channels: channels(),
      pauses: pauses(),
      due: [...due(now + 7 * dayMs), ...limits],
      startedAt: now - process.uptime() * 1_000,
      knowsDeployments: knowsDeployments(),
      waiting: waiting(),
    });
  });
}

/** Only the page of a problem shows them, and it doesn't wait for the store. A diagnosis reads a configured one. */
function defaultBackups({ agent, backups }: Watching): BackupList | null {
  const isConfigured = agent.diagnosis?.report.evidence.some(({ probe }) => probe === 'backups');
  if (isConfigured || wrongNow(agent).length === 0) return null;
  return backups();
}

/** The overview doesn't wait for a slow forecast, which then comes with a later answer. */
const soon = (limits: Promise<Due[]>): Promise<Due[]> => Promise.race([limits, sleep(patienceMs, [], { ref: false })]);

async function pastOf({ agent, store }: Watching, now: number): Promise<Pick<OverviewInput, 'events' | 'incidents'>> {
  const oldest = Math.min(now, ...agent.open.map(({ opened }) => opened));
  const [events, incidents] = await Promise.all([
    store.events({ from: oldest - dayMs, to: now, limit: 500 }),
    store.incidents({ since: now - 90 * dayMs, limit: 500 }),
  ]);
  return { events, incidents };
}

/** When servers reach their limits, at the current trend. */
async function limitsOf({ agent, store }: Watching, now: number): Promise<Due[]> {
  const found: Due[] = [];
  const primaries = [...agent.members].filter(({ last }) => last?.role === 'primary');
  for (const { planned } of primaries.slice(0, forecastServers)) {
    const { instance } = planned.subject;
    const { limits = [] } = (await serverDetails(agent, store, instance, now)) ?? {};
    for (const { name, fullAt } of limits)
      if (fullAt !== null) found.push({ what: `${name} of ${instance} is full`, at: Date.parse(fullAt) });
  }
  return found;
}
