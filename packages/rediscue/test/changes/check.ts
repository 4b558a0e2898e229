import { eventually, seeded, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';
import {
  announcesRefusals,
  leftUnannounced,
  namesSetting,
  unannouncedAtRestart,
  unannouncedByChange,
  unannouncedByUndo,
} from './announced.ts';
import { App } from './app.ts';
import { within } from './connect.ts';
import { type Course, courseOf, type Signal } from './course.ts';
import {
  type Difference,
  dataDifferences,
  disagreements,
  identityOf,
  serverDifferences,
  summaryOf,
} from './differences.ts';
import { afterJournalLine, amidKeys, interrupt } from './interrupt.ts';
import type { Items } from './items.ts';
import { type Observation, observe, savesData } from './observe.ts';
import type { Props, Scene } from './scene.ts';
import { isListening, Stage, type Topology } from './stage.ts';

export interface Trial {
  scene: Scene;
  topology: Topology;
  /** The redis-server or valkey-server. */
  binary: string;
  seed: number;
  /** Overrides what the seed chooses. */
  course?: Partial<Course>;
}

export interface Result {
  /** What differs and wasn't announced, and commands that failed. */
  problems: string[];
  /** `killed`, `resumed`, `restarted` … */
  events: string[];
  /** Each command with what it printed. */
  transcript: string;
  writes: number;
}

/** Less than a test may take, so that it can show the commands. */
const longestMs = 280_000;
const bulkCarts = 6000;
const persistence = { 'append-only file': { appendonly: 'yes' }, snapshots: { save: '3600 1' } };

/** Makes one change while an app writes, and compares keys, settings and users after each thing that happens to it. */
export async function checkChange({ scene, topology, binary, seed, course: chosen }: Trial): Promise<Result> {
  await using world = new World();
  // The first numbers of small seeds are alike.
  const generator = (stream: number) => seeded(Math.imul(seed * 4 + stream, 0x9e37_79b1));
  const course = { ...courseOf(scene, generator(0)), ...chosen };
  const stage = await Stage.start(world, {
    topology,
    binary,
    config: { maxmemory: '200mb', pidfile: 'redis.pid', ...(scene.config ?? persistence[course.persistence]) },
    password: scene.hasNoPassword ? null : world.secret(),
    files: scene.files ?? {},
    hasServerFiles: course.hasServerFiles && topology !== 'container',
    container: scene.container ?? {},
  });
  await using app = new App(() => stage.connectApp(), generator(1), scene.isBulk && bulkCarts);
  const check = new Check(scene, course, stage, app, generator(2));
  await within(longestMs, check.run()).catch((error: unknown) =>
    check.problems.push(`The check couldn't go on: ${String(error)}`),
  );
  const { problems, events, transcript } = check;
  return { problems, events, transcript: transcript + failoversIn(stage), writes: app.writes };
}

/** What the Sentinels have done. */
function failoversIn({ sentinels }: Stage): string {
  const events = / [+-](?:switch-master|try-failover|failover-(?:end|abort)|[os]down|convert-to|fix-slave|tilt).*/;
  const lines = sentinels.flatMap((sentinel) =>
    sentinel
      .log()
      .split('\n')
      .flatMap((line) =>
        events.test(line) ? `${line.split(' ').slice(4).join(' ')} (Sentinel ${sentinel.port})\n` : [],
      ),
  );
  return lines.toSorted().join('');
}

interface Answer {
  text: string;
  /** Null: it was interrupted. */
  status: number | null;
}

class Check {
  readonly problems: string[] = [];
  readonly events: string[] = [];
  transcript = '';
  readonly #scene: Scene;
  readonly #course: Course;
  readonly #stage: Stage;
  readonly #app: App;
  readonly #random: (below: number) => number;
  /** The servers before the change. */
  #before: Observation['servers'] = [];
  /** The differences that were judged already. */
  #known = new Set<string>();
  /** Settings and users that the change has touched, also if they are back as they were. */
  readonly #touched = new Set<string>();
  #dataBefore: Items = new Map();
  /** What restarts have changed, which was judged then. */
  readonly #restarted = new Set<string>();
  #password: { REDIS_PASSWORD?: string } = {};

  constructor(scene: Scene, course: Course, stage: Stage, app: App, random: (below: number) => number) {
    this.#scene = scene;
    this.#course = course;
    this.#stage = stage;
    this.#app = app;
    this.#random = random;
  }

  async run(): Promise<void> {
    const { next, restartsFirst, undo } = this.#course;
    await this.#setUp();
    let printed = await this.#plan();
    let last = await this.#rediscue(`${this.#scene.command} --yes`, this.#course.interruption);
    printed += last.text;
    const isInterrupted = last.status === null;
    if (isInterrupted && next !== 'undo') {
      await this.#app.writesMore(50, 1000);
      // After the end of a run, the same command would be a second change, which one undo doesn't take back.
      const repeats = next === 'again' && !(await this.#isNewestDone());
      last = await this.#rediscue(`${repeats ? this.#scene.command : 'run resume'} --yes`);
      printed += last.text;
      this.events.push(repeats ? 'repeated' : 'resumed');
    }
    // A run may be interrupted before its first step or after its last one, and undo itself after Ctrl-C.
    if (last.status !== null && !(isInterrupted && hasNothingToDo(last)))
      this.#expectStatus(last, this.#scene.exits ?? [0]);
    await this.#scene.afterwards?.(this.#props);
    const changed = await this.#judgeChange(last, printed);
    if (changed !== null && (restartsFirst || undo === null)) await this.#restart(changed, printed);
    if (undo === null) return;
    const { status, text, seen } = await this.#undo(undo, printed);
    // What somebody had set by hand is unsaved again.
    if (this.#stage.setByHand.size === 0) await this.#restart(seen, status === 0 ? text : printed + text);
  }

  async #isNewestDone(): Promise<boolean> {
    return /^RUN.*\n.* done\n/.test((await this.#rediscue('history')).text);
  }

  get #props(): Props {
    const rediscue = async (line: string) => {
      const { status } = await this.#rediscue(line);
      if (status !== 0) throw new Error(`rediscue ${line} exited with ${status}`);
    };
    return { stage: this.#stage, rediscue };
  }

  async #setUp(): Promise<void> {
    const [stage, app] = [this.#stage, this.#app];
    await app.fill();
    if (stage.topology !== 'cluster')
      await stage.on(stage.first, (redis) => redis.multi().select(1).mset('order:1', 'a', 'cart:1', 'b').exec());
    await stage.untilCopied();
    app.start();
    await this.#scene.prepare?.(this.#props);
    await this.#expectWrites('the set-up', '');
    const { items, servers } = await this.#observe();
    app.acknowledged.clear();
    for (const [item, value] of items) app.acknowledged.set(item, value);
    this.#before = servers;
    this.#dataBefore = items;
    await this.#scene.outage?.(this.#props);
    app.start();
  }

  async #plan(): Promise<string> {
    const { text } = await this.#rediscue(`${this.#scene.command} --dry-run`);
    return `${this.#scene.asked ?? ''}\n${text}`;
  }

  /** Returns what the servers have; null if the change was left halfway. */
  async #judgeChange({ status }: Answer, printed: string): Promise<Observation | null> {
    if (status === null) await this.#app.writesMore(50, 1000);
    else await this.#expectWrites('the change', printed);
    // Halfway, a server may be down, or have a password that no file has yet.
    const seen = status === null ? await this.#observe(3000).catch(() => null) : await this.#settled();
    if (seen === null) return null;
    const differences = this.#differences(seen);
    // A step may change a setting for as long as it takes.
    const lasting = differences.filter(({ port }) => port === null || status !== null);
    this.#report('the change', unannouncedByChange(lasting, printed));
    this.#known = new Set(differences.map(identityOf));
    if (status === 0 && differences.length === 0 && !this.#scene.leavesNoTrace)
      this.problems.push('It reports success, but no key, setting or user has changed');
    if (status === 0 && !this.#scene.isPerServer)
      for (const name of disagreements(this.#before, seen.servers).filter((each) => each !== 'setting replicaof'))
        this.problems.push(`After the change, the servers differ in the ${name}`);
    return status === null ? null : seen;
  }

  async #undo(command: string, ofChange: string): Promise<Answer & { seen: Observation }> {
    await this.#app.writesMore(50, 1000);
    let answer = await this.#rediscue(`${command} --yes`, this.#course.undoInterruption);
    if (answer.status === null) {
      await this.#app.writesMore(50, 1000);
      const again = await this.#rediscue(`${command} --yes`);
      answer = { text: answer.text + again.text, status: again.status };
    }
    this.events.push('undone');
    if (!hasNothingToDo(answer)) this.#expectStatus(answer, [0, 1]);
    // It has stopped the server that the change had started. Only a start shows what is left.
    if (!(await isListening(this.#stage.first)) && this.#scene.outage !== undefined)
      this.#expectStatus(await this.#rediscue(`${this.#scene.command} --yes`), [0]);
    await this.#expectWrites('the undo', answer.status === 0 ? '' : ofChange + answer.text);
    const seen = await this.#settled();
    const differences = this.#differences(seen);
    const [before, hadOutage] = [this.#dataBefore, this.#scene.outage !== undefined];
    // An undo doesn't bring back what the outage has destroyed.
    const isOld = (each: Difference) =>
      this.#known.has(identityOf(each)) || (hadOutage && before.get(each.name) === each.expected);
    const { fresh = [], old = [] } = Object.groupBy(differences, (each) => (isOld(each) ? 'old' : 'fresh'));
    this.#report('the undo', unannouncedByUndo(fresh, answer.text, before));
    if (!hadOutage) this.#report('the undo, which left it', leftUnannounced(old, answer.text, before));
    return { ...answer, seen };
  }

  async #restart(before: Observation, printed: string): Promise<void> {
    const crashes = this.#course.crashes && before.servers.every(({ settings }) => settings.appendonly === 'yes');
    await this.#stage.restart(crashes ? 'SIGKILL' : 'SIGTERM');
    this.events.push(crashes ? 'crashed' : 'restarted');
    this.transcript += `(All servers ${crashes ? 'are killed' : 'stop'}, and start again.)\n`;
    const after = await this.#settled();
    const data = dataDifferences(before.items, after.items);
    const settings = serverDifferences(before.servers, after.servers);
    // A restart also undoes what others have left unsaved, and empties a server that never saved.
    const hasSaved = this.#before.every(savesData) || before.servers.every(savesData);
    const ofChange = settings.filter((each) => this.#touched.has(each.name) || namesSetting(this.#scene.command, each));
    this.#report('a restart', unannouncedAtRestart([...(hasSaved ? data : []), ...ofChange], printed));
    for (const each of settings) this.#restarted.add(stateOf(each));
    for (const { name, found } of data)
      if (found === null) this.#app.acknowledged.delete(name);
      else this.#app.acknowledged.set(name, found);
    await this.#expectWrites('a restart', printed);
  }

  #differences({ items, servers }: Observation): Difference[] {
    const ofServers = serverDifferences(this.#before, servers).filter((each) => !this.#restarted.has(stateOf(each)));
    for (const { name } of ofServers) this.#touched.add(name);
    return [...dataDifferences(this.#app.acknowledged, items, this.#app.unanswered), ...ofServers];
  }

  /** The app pauses, so that its list and the servers can be compared. */
  async #observe(withinMs = 60_000): Promise<Observation> {
    await this.#app.pause();
    return await eventually('all servers can be read', () => observe(this.#stage), { withinMs });
  }

  /** The same, once the replicas are in sync, if they were before. */
  async #settled(): Promise<Observation> {
    const isLinked = (servers: Observation['servers']) => servers.every((server) => server.isLinked !== false);
    await this.#app.pause();
    return await eventually('all servers can be read, and all replicas have a link', async () => {
      const seen = await observe(this.#stage);
      return isLinked(seen.servers) || !isLinked(this.#before) ? seen : null;
    });
  }

  async #expectWrites(after: string, printed: string): Promise<void> {
    const isAnnounced = announcesRefusals(printed) || (this.#scene.refusesWrites && after !== 'the change');
    // A new connection shows whether the project has the right password.
    await this.#app.pause();
    if (!(await this.#app.writesMore(20, isAnnounced ? 500 : 60_000)) && !isAnnounced)
      this.problems.push(`After ${after}, the app can't write: ${this.#app.lastError}`);
  }

  #expectStatus({ status }: Answer, right: readonly number[]): void {
    if (status === null || !right.includes(status))
      this.problems.push(`A command exited with ${status}, not with ${right.join(' or ')}`);
  }

  #report(after: string, differences: readonly Difference[]): void {
    this.problems.push(...summaryOf(differences).map((line) => `Not announced, after ${after}: ${line}`));
  }

  async #rediscue(line: string, signal: Signal | null = null): Promise<Answer> {
    const stage = this.#stage;
    const cue =
      signal &&
      (this.#scene.isBulk ? await amidKeys(stage, this.#app, this.#random) : afterJournalLine(stage, this.#random));
    const words = stage.filledIn(line).split(' ');
    let [pid, isOver] = [0, false];
    const running = rediscue(stage.world, words, {
      folder: stage.folder,
      through: stage.machine?.through ?? [],
      environment: { ...stage.environment, ...this.#password },
      during: async (started) => {
        pid = started;
      },
    }).finally(() => {
      isOver = true;
    });
    await cue?.(() => isOver);
    if (signal !== null && !isOver) interrupt(stage, pid, signal);
    const { status, stdout, stderr } = await running;
    const isInterrupted = signal !== null && (status === null || status === 130);
    if (isInterrupted) this.events.push(signal === 'SIGKILL' ? 'killed' : 'cancelled');
    this.transcript += `$ rediscue ${line}\n${stdout}${stderr}[${isInterrupted ? signal : `exit ${status}`}]\n`;
    // It has asked for the password of a URL that it didn't store.
    if (stderr.includes('run/no-password') && this.#password.REDIS_PASSWORD === undefined) {
      this.#password = { REDIS_PASSWORD: stage.password ?? '' };
      return await this.#rediscue(line, signal);
    }
    return { text: `${stdout}${stderr}`, status: isInterrupted ? null : status };
  }
}

const stateOf = ({ port, name, found }: Difference): string => `${port} ${name} ${found}`;
const hasNothingToDo = ({ text }: Answer): boolean => /run\/(nothing-to-do|unknown-run)/.test(text);
