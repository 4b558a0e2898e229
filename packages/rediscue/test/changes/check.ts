import { eventually, World } from '../../../../testbed/index.ts';
import { adviceIn, wayOnIn } from './advice.ts';
import {
  announcesRefusals,
  type Evidence,
  leftUnannounced,
  missingInCopies,
  namesSetting,
  unannouncedAtRestart,
  unannouncedByChange,
  unannouncedByUndo,
} from './announced.ts';
import { App } from './app.ts';
import { isAsAsked } from './asked.ts';
import { within } from './connect.ts';
import { copiesNamedIn, openCopy } from './copies.ts';
import type { Course, Signal } from './course.ts';
import {
  type Difference,
  dataDifferences,
  disagreements,
  identityOf,
  serverDifferences,
  summaryOf,
} from './differences.ts';
import { afterJournalLine, amidKeys } from './interrupt.ts';
import type { Items } from './items.ts';
import { argumentWarningIn, warnsOf } from './lasting.ts';
import { areLinked, type Observation, savesData, settled } from './observe.ts';
import { replicaDifferences } from './replicas.ts';
import type { Props, Scene } from './scene.ts';
import { isListening, type Stage } from './stage.ts';
import { type Answer, isChange, Terminal } from './terminal.ts';
import { generatorOf, prepare, stageOf, type Trial, wholeCourse } from './trial.ts';

/** From best to worst. `refused`: no harm, but no clean success. The last three fail the check. */
export const verdicts = ['fine', 'refused', 'false alarm', 'false success', 'harm'] as const;
type Verdict = (typeof verdicts)[number];

export interface Result {
  verdict: Verdict;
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

/** Makes one change while an app writes, and compares keys, settings and users after each thing that happens to it. */
export async function checkChange(trial: Trial): Promise<Result> {
  await using world = new World();
  const stage = await stageOf(world, trial);
  await using app = new App(() => stage.connectApp(), generatorOf(trial, 1), trial.scene.isBulk && bulkCarts);
  const check = new Check(trial, stage, app);
  await within(longestMs, check.run()).catch((error: unknown) =>
    check.fail('harm', `The check couldn't go on: ${String(error)}`),
  );
  const { verdict, problems, events, terminal } = check;
  const starts = (stage.started.commands ?? []).map((command) => `$ ${command} &\n`).join('');
  return {
    verdict,
    problems,
    events,
    transcript: starts + terminal.transcript + failoversIn(stage),
    writes: app.writes,
  };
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

class Check {
  readonly problems: string[] = [];
  readonly events: string[] = [];
  verdict: Verdict = 'fine';
  readonly terminal: Terminal;
  readonly #trial: Trial;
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
  /** The app may be unable to write: Rediscue hasn't claimed to fix that, or the user has accepted it. */
  #mayRefuseWrites = false;

  constructor(trial: Trial, stage: Stage, app: App) {
    this.#trial = trial;
    this.#scene = trial.scene;
    this.#course = wholeCourse(trial);
    this.#stage = stage;
    this.#app = app;
    this.#random = generatorOf(trial, 2);
    this.terminal = new Terminal(stage, trial.program);
  }

  fail(verdict: Verdict, problem: string): void {
    this.problems.push(problem);
    this.#worsen(verdict);
  }

  #worsen(verdict: Verdict): void {
    if (verdicts.indexOf(verdict) > verdicts.indexOf(this.verdict)) this.verdict = verdict;
  }

  async run(): Promise<void> {
    const { restartsFirst, undo } = this.#course;
    await this.#setUp();
    const change = await (this.#scene.advice ? this.#followAdvice(this.#scene.advice) : this.#change());
    this.#expectNoFalseAlarm(change);
    await this.#scene.afterwards?.(this.#props);
    if (this.#trial.traits && this.#scene.outage && !(await this.#isOutageOver(change))) return;
    const changed = await this.#judgeChange(change);
    if (changed !== null && (restartsFirst || undo === null)) await this.#restart(changed, change);
    if (undo === null) return;
    const { seen, ...undone } = await this.#undo(undo, change.text);
    this.#expectNoFalseAlarm(undone);
    // What was unsaved before the change is unsaved again.
    const unsaved = [...this.#stage.setByHand, ...(this.#trial.control?.changed ?? [])];
    await this.#restart(seen, undone.status === 0 ? undone : { ...undone, text: change.text + undone.text }, unsaved);
  }

  get #command(): string {
    const { command } = this.#scene;
    return this.#stage.options.setup?.isUrlTyped && !command.includes('--target') ? `${command} --target URL` : command;
  }

  /** Returns all that was printed, and the last exit code. */
  async #change(): Promise<Answer> {
    const { next } = this.#course;
    let printed = await this.#plan();
    let last = await this.#rediscue(`${this.#command} --yes`, this.#course.interruption);
    printed += last.text;
    if (this.#trial.traits && last.status !== 0) return await this.#goOn(this.#command, last, printed);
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
    return { text: printed, status: last.status };
  }

  async #followAdvice(way: 'first' | 'runbook'): Promise<Answer> {
    const { text, status } = await this.#rediscue(this.#command);
    if (status === 0) this.fail('false success', 'The diagnosis finds no fault');
    const lines = adviceIn(text, way);
    const changes = lines.some((line) => isChange(line) || !line.startsWith('rediscue '));
    if (!changes || !lines.every((line) => this.terminal.canPaste(line)))
      return await this.#goOn('', { text: '', status: 3 }, text);
    const answer = await this.terminal.paste(lines, text);
    if (answer.status === 0) return { text: text + answer.text, status: 0 };
    return await this.#goOn(lines[0]?.replace('rediscue ', '') ?? '', answer, text + answer.text);
  }

  /** Pastes the way on that a refusal offers. What that does is judged like any change. */
  async #goOn(command: string, refusal: Answer, printed: string): Promise<Answer> {
    this.#expectStatus(refusal, [1, 2, 3]);
    this.#worsen('refused');
    const lines = wayOnIn(refusal.text, command).filter((line) => this.terminal.canPaste(line));
    const answer = await this.terminal.paste(lines, refusal.text);
    const changes = lines.some((line) => isChange(line) || !line.startsWith('rediscue '));
    const outcome = answer.status === 0 ? 'way on worked' : 'way on failed';
    this.events.push(`exit ${refusal.status}`, changes ? outcome : 'no way on to paste');
    // Only the same change, made another way, takes the refusal back.
    const isSame = lines.some((line) => line.includes(command) || line.includes('run resume'));
    const status = isSame ? answer.status : refusal.status;
    const isUnfixed = status !== 0 && this.#scene.refusesWrites === true;
    this.#mayRefuseWrites = isUnfixed || (status === 0 && lines.join().includes('break-clients'));
    return { text: printed + answer.text, status };
  }

  /** A server that Rediscue has left down gets its original command. Not so if the scene has damaged it. */
  async #isOutageOver({ status }: Answer): Promise<boolean> {
    const stage = this.#stage;
    const hasPrimary = async () => (await within(stage.patienceMs, stage.primaries())).length > 0;
    const withinMs = status === 0 ? stage.patienceMs : 0;
    const isOver = await eventually('a primary answers', hasPrimary, { withinMs }).catch(() => false);
    if (!isOver && status === 0) this.fail('false success', 'It reports success, but no primary answers');
    if (await isListening(stage.first)) return isOver;
    if (isOver) {
      stage.forget(stage.first);
      this.#before = this.#before.slice(1);
      return true;
    }
    // The start is the checker's own, so what it does to a replica isn't counted.
    if (!stage.isDamaged) await stage.startAgain(stage.first);
    return false;
  }

  #expectNoFalseAlarm({ text }: Answer): void {
    const { setByHand, machine } = this.#stage;
    const { traits = [], control } = this.#trial;
    if (machine || setByHand.size > 0 || control?.changed.size || traits.some((each) => each.differsFromFiles)) return;
    const warning = argumentWarningIn(text);
    if (warning !== undefined) this.fail('false alarm', `The files explain all settings, but it warns: ${warning}`);
  }

  async #isNewestDone(): Promise<boolean> {
    return /^RUN.*\n.* done\n/.test((await this.#rediscue('history')).text);
  }

  get #props(): Props {
    const rediscue = async (line: string) => {
      const { status } = await this.#rediscue(line);
      // On a server with a past, the change is then refused too.
      if (status !== 0 && !this.#trial.traits) throw new Error(`rediscue ${line} exited with ${status}`);
    };
    return { stage: this.#stage, rediscue };
  }

  async #setUp(): Promise<void> {
    const app = this.#app;
    await prepare(this.#trial, app, this.#props);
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
    const { text } = await this.#rediscue(`${this.#command} --dry-run`);
    return `${this.#scene.asked ?? ''}\n${text}`;
  }

  /** Returns what the servers have; null if the change was left halfway. */
  async #judgeChange({ status, text: printed }: Answer): Promise<Observation | null> {
    if (status === null) await this.#app.writesMore(50, 1000);
    else await this.#expectWrites('the change', printed);
    // Halfway, a server may be down, or have a password that no file has yet.
    const seen = status === null ? await this.#observe(3000).catch(() => null) : await this.#settled('the change');
    if (seen === null) return null;
    const differences = this.#differences(seen);
    // A step may change a setting for as long as it takes.
    const lasting = differences.filter(({ port }) => port === null || status !== null);
    const evidence = await this.#evidence(printed);
    this.#report('the change', unannouncedByChange(lasting, printed, evidence));
    for (const line of summaryOf(missingInCopies(lasting, printed, evidence)))
      this.fail('harm', `Not in the copy that it names: ${line}`);
    if (status === 0 && !isAsAsked(this.#stage.filledIn(this.#scene.command), this.#before, seen.servers))
      this.fail('false success', "It reports success, but the servers don't have what was asked for");
    this.#known = new Set(differences.map(identityOf));
    if (status === 0 && differences.length === 0 && !this.#scene.leavesNoTrace)
      this.fail('false success', 'It reports success, but no key, setting or user has changed');
    if (status === 0 && !this.#scene.isPerServer)
      for (const name of disagreements(this.#before, seen.servers).filter((each) => each !== 'setting replicaof'))
        this.fail('harm', `After the change, the servers differ in the ${name}`);
    return status === null ? null : seen;
  }

  async #evidence(printed: string): Promise<Evidence> {
    const copies: Items[] = [];
    for (const name of copiesNamedIn(printed))
      try {
        copies.push(await openCopy(this.#stage, name));
        this.events.push('copy opened');
      } catch (error) {
        this.fail('harm', `A copy that it names can't be opened (${name}): ${String(error)}`);
      }
    return { before: this.#dataBefore, copies, hadReplica: this.#before.some(({ isLinked }) => isLinked) };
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
    // It may exit with 1 if it lists what it has left, or if it brings the fault back.
    const isExcused = /Undone, except for this/.test(answer.text) || this.#scene.refusesWrites;
    const hasEnded = answer.status === 0 || hasNothingToDo(answer) || (answer.status === 1 && isExcused);
    if (!hasEnded && this.#trial.traits) answer = await this.#goOn(command, answer, answer.text);
    else if (!hasEnded) this.#expectStatus(answer, [0]);
    // It has stopped the server that the change had started. Only a start shows what is left.
    if (!(await isListening(this.#stage.first)) && this.#scene.outage !== undefined)
      this.#expectStatus(await this.#rediscue(`${this.#command} --yes`), [0]);
    await this.#expectWrites('the undo', answer.status === 0 ? '' : ofChange + answer.text);
    const seen = await this.#settled('the undo');
    const differences = this.#differences(seen);
    const [before, hadOutage] = [this.#dataBefore, this.#scene.outage !== undefined];
    // An undo doesn't bring back what the outage has destroyed.
    const isOld = (each: Difference) =>
      this.#known.has(identityOf(each)) || (hadOutage && (before.get(each.name) ?? null) === each.expected);
    const { fresh = [], old = [] } = Object.groupBy(differences, (each) => (isOld(each) ? 'old' : 'fresh'));
    const evidence = await this.#evidence(answer.text);
    this.#report('the undo', unannouncedByUndo(fresh, answer.text, evidence));
    if (!hadOutage) this.#report('the undo, which left it', leftUnannounced(old, answer.text, evidence));
    return { ...answer, seen };
  }

  async #restart(before: Observation, answer: Answer, unsaved: readonly string[] = []): Promise<void> {
    const { control } = this.#trial;
    const crashes = this.#course.crashes && before.servers.every(({ settings }) => settings.appendonly === 'yes');
    this.events.push(crashes ? 'crashed' : 'restarted');
    this.terminal.transcript += `(All servers ${crashes ? 'are killed' : 'stop'}, and start again.)\n`;
    await this.#stage.restart(crashes ? 'SIGKILL' : 'SIGTERM');
    // After an undo, a replica that had no link loses it again when it reconnects.
    const expected = this.events.includes('undone') ? [...this.#before, ...before.servers] : before.servers;
    const after = await settled(this.#stage, this.#app.deleted, areLinked(expected));
    const data = dataDifferences(before.items, after.items);
    const settings = serverDifferences(before.servers, after.servers);
    // A restart also undoes what others have left unsaved, and empties a server that never saved.
    const hasSaved = this.#before.every(savesData) || before.servers.every(savesData);
    if (hasSaved) this.#report('a restart', unannouncedAtRestart(data, answer.text));
    const isOfChange = (each: Difference) =>
      this.#touched.has(each.name) ||
      (answer.status === 0 && each.kind === 'setting' && namesSetting(this.#scene.command, each)) ||
      control?.changed.has(each.name) === false;
    const ofChange = settings.filter((each) => isOfChange(each) && !unsaved.includes(each.name));
    const warned = ofChange.filter((each) => warnsOf(each, answer, !this.#stage.options.setup?.hasNoFile));
    if (warned.length > 0) this.events.push('warned of the restart');
    this.#report(
      'a restart',
      ofChange.filter((each) => !warned.includes(each)),
      'false success',
    );
    for (const each of settings) this.#restarted.add(stateOf(each));
    for (const { name, found } of data)
      if (found === null) this.#app.acknowledged.delete(name);
      else this.#app.acknowledged.set(name, found);
    // With the old role or password, links and logins fail. That is what the warning was about.
    if (warned.some(({ kind, name }) => kind === 'user' || /^(replicaof|masterauth)$/.test(name))) return;
    await this.#expectReplicas('a restart', expected, after);
    if (!control?.locksAppOut) await this.#expectWrites('a restart', answer.text);
  }

  /** A server that was down has lost what it hadn't saved, whoever starts it. */
  get #lostByOutage(): Trial['control'] {
    return this.#scene.needsServerFiles && this.#trial.control;
  }

  #differences({ items, servers }: Observation): Difference[] {
    const ofServers = serverDifferences(this.#before, servers).filter(
      (each) => !this.#restarted.has(stateOf(each)) && !this.#lostByOutage?.changed.has(each.name),
    );
    for (const { name } of ofServers) this.#touched.add(name);
    return [...dataDifferences(this.#app.acknowledged, items, this.#app.unanswered), ...ofServers];
  }

  /** The app pauses, so that its list and the servers can be compared. */
  async #observe(withinMs?: number): Promise<Observation> {
    await this.#app.pause();
    return await settled(this.#stage, this.#app.deleted, false, withinMs);
  }

  /** The same, once the replicas are in sync, if they were before. */
  async #settled(after: string): Promise<Observation> {
    await this.#app.pause();
    const seen = await settled(this.#stage, this.#app.deleted, areLinked(this.#before));
    await this.#expectReplicas(after, this.#before, seen);
    return seen;
  }

  async #expectReplicas(after: string, before: Observation['servers'], { servers }: Observation): Promise<void> {
    if (areLinked(before) && !areLinked(servers)) this.fail('harm', `After ${after}, a replica has no link`);
    for (const line of summaryOf(await replicaDifferences(this.#stage)))
      this.fail('harm', `After ${after}, a replica differs from its primary: ${line}`);
  }

  async #expectWrites(after: string, printed: string): Promise<void> {
    const { refusesWrites, advice, outage } = this.#scene;
    const isExpected =
      this.#mayRefuseWrites ||
      this.#lostByOutage?.locksAppOut ||
      (refusesWrites ? after !== 'the change' : !advice && announcesRefusals(printed));
    // A new connection shows whether the project has the right password.
    await this.#app.pause();
    if ((await this.#app.writesMore(20, isExpected ? 500 : this.#stage.patienceMs)) || isExpected) return;
    const isUnfixed = after === 'the change' && (refusesWrites || outage);
    this.fail(isUnfixed ? 'false success' : 'harm', `After ${after}, the app can't write: ${this.#app.lastError}`);
  }

  #expectStatus({ status }: Answer, right: readonly number[]): void {
    if (status === null || !right.includes(status))
      this.fail('harm', `A command exited with ${status}, not with ${right.join(' or ')}`);
  }

  #report(after: string, differences: readonly Difference[], verdict: Verdict = 'harm'): void {
    for (const line of summaryOf(differences)) this.fail(verdict, `Not announced, after ${after}: ${line}`);
  }

  async #rediscue(line: string, signal: Signal | null = null): Promise<Answer> {
    if (signal === null) return await this.terminal.rediscue(line);
    const [stage, random] = [this.#stage, this.#random];
    const cue = this.#scene.isBulk ? await amidKeys(stage, this.#app, random) : afterJournalLine(stage, random);
    const answer = await this.terminal.rediscue(line, { signal, cue });
    if (answer.status === null) this.events.push(signal === 'SIGKILL' ? 'killed' : 'cancelled');
    return answer;
  }
}

const stateOf = ({ port, name, found }: Difference): string => `${port} ${name} ${found}`;
const hasNothingToDo = ({ text }: Answer): boolean => /run\/(nothing-to-do|unknown-run)/.test(text);
