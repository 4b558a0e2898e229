import { plural } from '../../../common/text/plural.ts';
import { duration } from '../../../common/time/duration.ts';
import { until } from '../../../common/time/wait.ts';
import { listed } from '../../../diagnose/judge/causes/declared/server.ts';
import type { Verdict } from '../../harms/verdict.ts';
import type { RunRecord } from '../../journal/records.ts';
import type { LoginApp, Logins } from '../../plan/runbook.ts';
import { unlessAway } from '../../servers/reading.ts';
import type { Tools } from '../../servers/tools.ts';
import { readMark } from '../../servers/user-connections.ts';
import { type Login, loginsIn, refusalsBetween, type Sample, sampleOf } from './connections.ts';
import { containersOf, hasLoggedRefusal } from './containers.ts';

/** How long an app has to start, and to use Redis. */
const patienceMs = 10_000;
const polling = { everyMs: 100, maxEveryMs: 400 };

export interface LoginVerdict extends Verdict {
  /** Every app was seen to log in. Without that, a lack of errors says nothing. */
  areLoggedIn: boolean;
}

/**
 * Waits until each app has logged in with the password of this run, or one is refused. A password in an app's settings
 * doesn't show that its code sends it.
 */
export async function watchLogins(record: RunRecord, logins: Logins, tools: Tools): Promise<LoginVerdict> {
  if (logins.apps.length === 0) return { harms: [], notes: [], areLoggedIn: false };
  const watch = new LoginWatch(record, logins, tools);
  tools.progress(`Waiting for ${namesOf(logins.apps)} to log in`);
  try {
    await until(() => watch.check(), patienceMs, { ...polling, signal: tools.signal });
  } catch (error) {
    // The caller sees the interruption.
    if (!tools.signal.aborted) throw error;
  }
  return watch.verdict();
}

const namesOf = (apps: readonly LoginApp[]): string =>
  listed(apps.map(({ compose }) => (compose ? `\`${compose.service}\`` : 'your app')));

class LoginWatch {
  readonly #record: RunRecord;
  readonly #logins: Logins;
  readonly #tools: Tools;
  readonly #beganMs = Date.now();
  readonly #samples = new Map<string, Sample[]>();
  readonly #states = new Map<LoginApp, Login['is']>();

  constructor(record: RunRecord, logins: Logins, tools: Tools) {
    this.#record = record;
    this.#logins = logins;
    this.#tools = tools;
  }

  /** True if there is nothing more to wait for. */
  async check(): Promise<boolean> {
    const tools = this.#tools;
    for (const name of this.#logins.servers) {
      const sample = await tools.server(name).then(sampleOf).catch(unlessAway(null, tools));
      if (sample !== null) this.#samples.getOrInsert(name, []).push(sample);
    }
    const logins = [...this.#samples].flatMap(([name, samples]) => loginsIn(samples, readMark(tools.folder, name)));
    for (const app of this.#logins.apps) {
      const state = await this.#stateOf(app, logins);
      if (state === 'refused' || (state !== null && this.#states.get(app) !== 'accepted')) this.#states.set(app, state);
    }
    return this.#samples.size === 0 || this.#apps('refused').length > 0 || this.#unseen().length === 0;
  }

  verdict(): LoginVerdict {
    const [refused, unseen] = [this.#apps('refused'), this.#unseen()];
    const servers = listed(this.#logins.servers);
    const harm = (summary: string): LoginVerdict => ({
      harms: [{ key: 'run/new-errors', summary }],
      notes: [],
      areLoggedIn: false,
    });
    const password = this.#logins.variable ?? 'the new password';
    const way = `Undo this, or make the code pass ${password} to its Redis client.`;
    if (refused.length > 0) {
      const [is, doesNot] = refused.length === 1 ? ['is', "It doesn't"] : ['are', "They don't"];
      return harm(`${namesOf(refused)} ${is} locked out of ${servers}. ${doesNot} send ${password}. ${way}`);
    }
    if (unseen.length === 0) return { harms: [], notes: [], areLoggedIn: true };
    const [has, sends] = unseen.length === 1 ? ['has', 'sends'] : ['have', 'send'];
    const count = this.#refusals();
    // A client that hangs up after a refusal is gone before the server can list it.
    if (count > 0)
      return harm(
        `${servers} refused ${plural(count, 'request')} for a missing or wrong password, and ${namesOf(unseen)} ` +
          `${has}n't logged in. Your app may not send ${password}. ${way}`,
      );
    const why =
      this.#samples.size === 0
        ? `${servers} didn't list any clients`
        : `No new login was seen within ${duration(patienceMs)}`;
    const older = this.#apps('older');
    const first =
      older.length === 0
        ? 'Make a request that uses Redis'
        : `Connections from before need no password, so restart ${namesOf(older)}. Make a request that uses Redis`;
    const note =
      `Not checked: whether ${namesOf(unseen)} ${sends} ${password}. ${why}. ${first}, ` +
      `then run \`rediscue diagnose\`. If your app is locked out: rediscue undo ${this.#record.id}`;
    return { harms: [], notes: [note], areLoggedIn: false };
  }

  async #stateOf(app: LoginApp, logins: readonly Login[]): Promise<Login['is'] | null> {
    // Its address is unknown, so a refused connection may be anybody's.
    if (app.compose === undefined) return logins.some(({ is }) => is === 'accepted') ? 'accepted' : null;
    const containers = await containersOf(app, this.#tools);
    const own = logins.flatMap(({ host, is }) => (containers.some(({ hosts }) => hosts.includes(host)) ? is : []));
    if (own.includes('refused')) return 'refused';
    // A log doesn't say which Redis has refused.
    if (!app.usesOtherRedis || this.#refusals() > 0)
      for (const container of containers) {
        const isNew = container.createdMs >= Date.parse(this.#record.startedAt) - 1000;
        if (await hasLoggedRefusal(container, isNew ? container.createdMs : this.#beganMs, this.#tools))
          return 'refused';
      }
    return own.includes('accepted') ? 'accepted' : (own[0] ?? null);
  }

  #unseen(): LoginApp[] {
    return this.#logins.apps.filter((app) => this.#states.get(app) !== 'accepted');
  }

  #apps(state: Login['is']): LoginApp[] {
    return this.#logins.apps.filter((app) => this.#states.get(app) === state);
  }

  #refusals(): number {
    const counts = [...this.#samples.values()].map((all) => refusalsBetween(all[0] as Sample, all.at(-1) as Sample));
    return counts.reduce((sum, count) => sum + count, 0);
  }
}
