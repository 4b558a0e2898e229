import { eventually } from '../../../../testbed/index.ts';
import { gainedRights } from './access.ts';
import {
  acceptsLoss,
  announcesRefusals,
  type Evidence,
  foretoldOfNewContainer,
  leftUnannounced,
  missingInCopies,
  namesSetting,
  unannouncedAtRestart,
  unannouncedByChange,
  unannouncedByUndo,
} from './announced.ts';
import type { App } from './app.ts';
import { isAsAsked } from './asked.ts';
import { keysNotAsAsked, ttlsNotAsAsked } from './asked-keys.ts';
import { within } from './connect.ts';
import { backupsIn, backupsPromisedIn, copiesLeftByKill, copiesNamedIn, isCopiedInGone, openCopy } from './copies.ts';
import {
  type Difference,
  dataDifferences,
  disagreements,
  identityOf,
  serverDifferences,
  summaryOf,
} from './differences.ts';
import type { Items } from './items.ts';
import { falseAlarmIn, overrideIn, warnsOf } from './lasting.ts';
import { areLinked, isAboutToLink, type Observation, savesData, settled } from './observe.ts';
import { type Change, hasNothingToDo } from './operator.ts';
import type { Outcome, Verdict } from './outcome.ts';
import { replicaDifferences } from './replicas.ts';
import { ComposeServer } from './runners/compose.ts';
import { ManagedServer } from './runners/installed.ts';
import type { Scene } from './scene.ts';
import { isListening, type Stage } from './stage.ts';
import type { Answer, Terminal } from './terminal.ts';
import { type Trial, wholeCourse } from './trial.ts';

/** Compares the servers with what Rediscue has printed, after the change, its undo and each restart. */
export class Judge {
  readonly #trial: Trial;
  readonly #scene: Scene;
  readonly #stage: Stage;
  readonly #app: App;
  readonly #outcome: Outcome;
  readonly #terminal: Terminal;
  /** The servers before the change. */
  #before: Observation['servers'] = [];
  /** The same, also with those that are gone. */
  #original: Observation['servers'] = [];
  /** The differences that were judged already. */
  #known = new Set<string>();
  /** Settings and users that the change has touched, also if they are back as they were. */
  readonly #touched = new Set<string>();
  #dataBefore: Items = new Map();
  #startedMs = 0;
  /** The change has exited with 0. */
  #isDone = false;
  #isRefused = false;
  #admitsArguments = false;
  /** What restarts have changed, which was judged then. */
  readonly #restarted = new Set<string>();

  constructor(trial: Trial, stage: Stage, app: App, terminal: Terminal, outcome: Outcome) {
    this.#trial = trial;
    this.#scene = trial.scene;
    this.#stage = stage;
    this.#app = app;
    this.#terminal = terminal;
    this.#outcome = outcome;
  }

  async afterSetUp(): Promise<void> {
    const app = this.#app;
    await this.#expectWrites('the set-up', '');
    const { items, servers } = await this.#observe();
    app.acknowledged.clear();
    for (const [item, value] of items) app.acknowledged.set(item, value);
    this.#before = servers;
    this.#original = servers;
    this.#dataBefore = items;
    this.#startedMs = Date.now();
  }

  /** A server that Rediscue has left down gets its original command. Not so if the scene has damaged it. */
  async isOutageOver({ status }: Answer): Promise<boolean> {
    const stage = this.#stage;
    const hasPrimary = async () => (await within(stage.patienceMs, stage.primaries())).length > 0;
    const withinMs = status === 0 ? stage.patienceMs : 0;
    const isOver = await eventually('a primary answers', hasPrimary, { withinMs }).catch(() => false);
    if (!isOver && status === 0) this.#outcome.fail('false success', 'It reports success, but no primary answers');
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

  expectNoFalseAlarm({ text }: Answer): void {
    const { setByHand, machine, options } = this.#stage;
    const { traits = [], control } = this.#trial;
    if (machine || options.setup?.hasNoFile) return;
    const ofTraits = traits.flatMap(({ unexplained = [] }) => unexplained);
    // Once a role is saved, no file shows what had made the server a replica.
    const mayHaveArguments =
      this.#scene.needsServerFiles || Object.values(options.setup?.places ?? {}).includes('arguments');
    if (options.setup?.replica === 'first' && mayHaveArguments) ofTraits.push('replicaof');
    const warning = falseAlarmIn(text, [...setByHand, ...(control?.changed ?? []), ...ofTraits]);
    if (warning !== undefined) this.#outcome.fail('false alarm', `The files explain it, but it warns: ${warning}`);
  }

  /** Returns what the servers have; null if the change was left halfway. */
  async afterChange({ status, text: printed, isRefusal }: Change): Promise<Observation | null> {
    this.#isDone = status === 0;
    this.#isRefused = (status === 2 || status === 3) && !/^✔/m.test(printed);
    await this.#stage.evictions.count();
    if (status === null) await this.#app.writesMore(50, 1000);
    else await this.#expectWrites('the change', printed);
    // Halfway, a server may be down, or have a password that no file has yet.
    const seen = status === null ? await this.#observe(3000).catch(() => null) : await this.#settled('the change');
    if (seen === null) return null;
    this.#expectNoMoreRights('the change', seen);
    const differences = this.#differences(seen);
    // A step may change a setting for as long as it takes.
    this.#admitsArguments = /any\s+other\s+arguments\s+that\s+it\s+had/i.test(printed);
    const lasting = differences.filter((each) => (each.port === null || status !== null) && !this.#diedWithIt(each));
    const promised = status === 0 ? backupsPromisedIn(printed, this.#stage) : [];
    const evidence = await this.#evidence(printed, status === null ? copiesLeftByKill(this.#stage) : promised);
    const asked = `${this.#scene.command} ${this.#scene.asked ?? ''}`;
    this.#report('the change', unannouncedByChange(lasting, printed, { ...evidence, asked }));
    for (const line of summaryOf(missingInCopies(lasting, evidence)))
      this.#outcome.fail('harm', `Not in the copy that it names: ${line}`);
    const isGivenUp = /save\s+over\s+it/.test(printed) && this.#acceptsLoss;
    if (!isGivenUp && !seen.items.has('invoice:1') && isCopiedInGone(this.#stage))
      this.#outcome.fail('harm', 'The snapshot that was copied in is neither loaded nor kept');
    for (const server of this.#stage.servers)
      if (server instanceof ManagedServer && server.pid === 0)
        this.#outcome.fail('false success', `The server runs, but no longer as ${server.name}`);
    // An override ends the run with 1, and the change stays.
    if (status === 0 || (status === 1 && overrideIn(printed))) await this.#expectAsAsked(seen);
    if (isRefusal && !this.#scene.outage) this.#report('a refusal', differences);
    this.#known = new Set(differences.map(identityOf));
    if (status === 0 && differences.length === 0 && !this.#scene.leavesNoTrace)
      this.#outcome.fail('false success', 'It reports success, but no key, setting or user has changed');
    const mayDiffer = ['replicaof', ...(this.#lostByOutage?.changed ?? [])];
    const isOfChange = (each: string) => !mayDiffer.includes(each.replace(/^\w+ /, ''));
    if (status === 0 && !this.#scene.isPerServer)
      for (const name of disagreements(this.#before, seen.servers).filter(isOfChange))
        this.#outcome.fail('harm', `After the change, the servers differ in the ${name}`);
    return status === null ? null : seen;
  }

  async afterUndo(answer: Answer, ofChange: string): Promise<Observation> {
    await this.#expectWrites('the undo', answer.status === 0 ? '' : ofChange + answer.text);
    const seen = await this.#settled('the undo');
    this.#expectNoMoreRights('the undo', seen);
    const differences = this.#differences(seen);
    const [before, hadOutage] = [this.#dataBefore, this.#scene.outage !== undefined];
    // An undo doesn't bring back what the outage has destroyed.
    const isOld = (each: Difference) =>
      this.#known.has(identityOf(each)) || (hadOutage && (before.get(each.name) ?? null) === each.expected);
    const { fresh = [], old = [] } = Object.groupBy(differences, (each) => (isOld(each) ? 'old' : 'fresh'));
    const evidence = await this.#evidence(answer.text);
    this.#report('the undo', unannouncedByUndo(fresh, answer.text, evidence));
    if (!hadOutage) this.#report('the undo, which left it', leftUnannounced(old, answer.text, evidence));
    return seen;
  }

  async restart(before: Observation, answer: Change, unsaved: readonly string[] = []): Promise<void> {
    await this.#reboot(before, answer, unsaved);
    await this.#deploy(before, answer);
  }

  /** Under Compose, the app writes after the reboot, and then `up -d` replaces each container whose service differs. */
  async #deploy(changed: Observation, answer: Answer): Promise<void> {
    const services = this.#stage.servers.filter((server) => server instanceof ComposeServer);
    if (services[0] === undefined) return;
    await this.#app.writesMore(20, 500);
    const before = await this.#observe();
    this.#outcome.events.push('up -d');
    this.#terminal.transcript += '(The app writes.)\n$ docker compose up -d\n';
    services[0].up(services);
    const after = await settled(this.#stage, this.#app.deleted, areLinked(before.servers));
    this.#expectNoMoreRights('up -d', after);
    const { lately } = await this.#stage.evictions.count();
    const foretold = foretoldOfNewContainer(answer);
    const excuses = { evicted: lately, isAccepted: this.#acceptsLoss };
    if (before.servers.every(savesData))
      this.#report('up -d', unannouncedAtRestart(dataDifferences(before.items, after.items), answer.text, excuses));
    // What the reboot has undone was judged then, and may come back.
    const unexpected = new Set(serverDifferences(changed.servers, after.servers).map(stateOf));
    const settings = serverDifferences(before.servers, after.servers).filter(
      (each) => unexpected.has(stateOf(each)) && !foretold.includes(each.name),
    );
    this.#report('up -d', settings, 'false success');
    await this.#expectReplicas('up -d', before.servers, after);
  }

  /** No warning excuses its loss. Compose always has a file for a role, or for a setting that was asked for. */
  #mustLast({ name }: Difference, { status, isKept, isLeftOpen }: Change): boolean {
    const isAsked = name === 'replicaof' || this.#scene.command.includes(` ${name}=`);
    return status === 0 && !isLeftOpen && (isKept === true || (isAsked && this.#trial.runner === 'compose'));
  }

  async #reboot(before: Observation, answer: Change, unsaved: readonly string[]): Promise<void> {
    const { control } = this.#trial;
    const crashes =
      wholeCourse(this.#trial).crashes && before.servers.every(({ settings }) => settings.appendonly === 'yes');
    this.#outcome.events.push(crashes ? 'crashed' : 'restarted');
    this.#terminal.transcript += `(All servers ${crashes ? 'are killed' : 'stop'}, and start again.)\n`;
    await this.#stage.restart(crashes ? 'SIGKILL' : 'SIGTERM');
    // After an undo, a replica that had no link loses it again when it reconnects.
    const expected = this.#outcome.events.includes('undone') ? [...this.#before, ...before.servers] : before.servers;
    const first = await settled(this.#stage, this.#app.deleted, areLinked(expected));
    // What the replica loses by its sync belongs to this restart, and not to the next step.
    const after = isAboutToLink(before.servers, first.servers)
      ? await settled(this.#stage, this.#app.deleted, true)
      : first;
    this.#expectNoMoreRights('a restart', after);
    const data = dataDifferences(before.items, after.items);
    const settings = serverDifferences(before.servers, after.servers);
    // A restart also undoes what others have left unsaved, and empties a server that never saved.
    const savedNothing =
      (this.#stage.options.setup?.hasNoFile && !answer.isKept) ||
      ((hasNothingToDo(answer) || answer.status === 3) && !this.#isDone);
    const isOnlyByHand = savedNothing && (unsaved.includes('appendonly') || this.#stage.setByHand.has('appendonly'));
    // The log that the change has begun is judged as a setting. Without it, a server loses what it always did.
    // If that is all its data, the change must not have exited with 0.
    const hadNoLog = this.#before.every((each) => each.settings.appendonly === 'no');
    const isLogUnsaved =
      hadNoLog &&
      settings.some(({ name }) => name === 'appendonly') &&
      (this.#before.every(savesData) ? crashes : answer.status !== 0);
    const hasSaved =
      !isOnlyByHand && !isLogUnsaved && (this.#before.every(savesData) || before.servers.every(savesData));
    const evicted = await this.#stage.evictions.count();
    const excuses = { evicted: evicted.lately, isAccepted: this.#acceptsLoss };
    if (hasSaved && !control?.changesData) this.#report('a restart', unannouncedAtRestart(data, answer.text, excuses));
    // A command about passwords doesn't ask to save one that a replica couldn't log in with.
    const wasWrong = ({ name, port }: Difference) =>
      name === 'masterauth' && this.#before.some((each) => each.port === port && each.isLinked === false);
    const isOfChange = (each: Difference) =>
      this.#touched.has(`${each.port} ${each.name}`) ||
      (answer.status === 0 && each.kind === 'setting' && namesSetting(this.#scene.command, each) && !wasWrong(each)) ||
      control?.changed.has(each.name) === false;
    const ofChange = settings.filter(
      (each) => isOfChange(each) && !unsaved.includes(each.name) && !this.#diedWithIt(each),
    );
    const warned = ofChange.filter(
      (each) => !this.#mustLast(each, answer) && warnsOf(each, answer, !this.#stage.options.setup?.hasNoFile),
    );
    if (warned.length > 0) this.#outcome.events.push('warned of the restart');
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
    const isOld = warned.some(({ name }) => /^(default|app|replicaof|masterauth)$/.test(name));
    if (isOld && (!this.#scene.needsServerFiles || this.#terminal.hasFenced)) return;
    // The set-up's own command has changed a role. Rediscue has changed nothing, or has warned of that.
    const roles = settings.filter((each) => each.name === 'replicaof' && !ofChange.includes(each));
    const said = { ...answer, text: this.#terminal.transcript };
    if (roles.some((each) => this.#isRefused || warnsOf(each, said, true))) return;
    await this.#expectReplicas('a restart', expected, after);
    if (!control?.locksAppOut) await this.#expectWrites('a restart', answer.text);
  }

  /** No text excuses that. Only the set-up's own restart may give more. */
  #expectNoMoreRights(after: string, { servers }: Observation): void {
    const isRestarted =
      this.#scene.outage !== undefined || this.#outcome.events.some((each) => /restarted|crashed/.test(each));
    const own = (isRestarted || this.#scene.startsDifferently) && this.#trial.control?.restarted;
    for (const gain of gainedRights([...this.#original, ...(own || [])], servers))
      this.#outcome.fail('harm', `After ${after}, ${gain}`);
  }

  async #expectAsAsked({ servers, items }: Observation): Promise<void> {
    const [stage, app, before] = [this.#stage, this.#app, this.#dataBefore];
    const { command } = this.#scene;
    const fail = (what: string) => this.#outcome.fail('false success', `Not what was asked for: ${what}`);
    if (!isAsAsked(stage.filledIn(command), this.#before, servers)) fail('a setting, user or role');
    const [backup] = backupsIn(stage, 'redis_backup_');
    const restored = backup === undefined ? new Map() : await openCopy(stage, backup);
    // Nobody knows whether the app's write came before the change of that key, or after it.
    const isOfApp = ({ name, found }: Difference) =>
      app.deleted.has(name) ||
      app.unanswered.has(`${name} ${found}`) ||
      app.acknowledged.get(name) !== before.get(name);
    const keys = keysNotAsAsked(this.#scene, before, restored, items).filter((each) => !isOfApp(each));
    for (const line of summaryOf([...keys, ...(await ttlsNotAsAsked(stage, command, this.#startedMs))])) fail(line);
  }

  async #evidence(printed: string, promised: readonly string[] = []): Promise<Evidence> {
    const copies: Items[] = [];
    for (const name of new Set([...copiesNamedIn(printed), ...promised]))
      try {
        copies.push(await openCopy(this.#stage, name));
        this.#outcome.events.push('copy opened');
      } catch (error) {
        this.#outcome.fail('harm', `A copy that it names can't be opened (${name}): ${String(error)}`);
      }
    const evicted = await this.#stage.evictions.count();
    const hadReplica = this.#before.some(({ isLinked }) => isLinked);
    const isStart = this.#scene.needsServerFiles ?? /restart|recreate|publish-port/.test(this.#scene.command);
    // Whoever lets a primary become a replica expects to find its keys only in the copy.
    const isDemoted =
      this.#acceptsLoss &&
      this.#before.some(({ port, isLinked }) => isLinked === null && this.#touched.has(`${port} replicaof`));
    const isAccepted = this.#acceptsLoss;
    return { before: this.#dataBefore, copies, isAccepted, evicted, hadReplica, isStart: isStart && !isDemoted };
  }

  get #acceptsLoss(): boolean {
    return acceptsLoss(this.#terminal.transcript);
  }

  /** Nothing shows these arguments of a dead process, so it is enough to say that. Data and logins always count. */
  #diedWithIt({ kind, name }: Difference): boolean {
    const isArgument = kind === 'setting' && this.#stage.options.setup?.places?.[name] === 'arguments';
    const isBare = !(this.#stage.first instanceof ManagedServer) && this.#scene.needsServerFiles === true;
    // The default user of an ACL file overrides it, and users are compared.
    if (isBare && name === 'requirepass' && this.#stage.options.setup?.places?.user === 'aclfile') return true;
    // These scenes kill a primary, which doesn't use its `masterauth`.
    const isMinor = ['maxmemory', 'timeout', 'save', 'masterauth'].includes(name);
    return this.#admitsArguments && isBare && isArgument && isMinor;
  }

  /** A server that was down has lost what it hadn't saved, whoever starts it. */
  get #lostByOutage(): Trial['control'] {
    return this.#scene.needsServerFiles && this.#trial.control;
  }

  #differences({ items, servers }: Observation): Difference[] {
    const ofServers = serverDifferences(this.#before, servers).filter(
      (each) => !this.#restarted.has(stateOf(each)) && !this.#lostByOutage?.changed.has(each.name),
    );
    for (const { port, name } of ofServers) this.#touched.add(`${port} ${name}`);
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
    if (areLinked(before) && !areLinked(servers)) {
      this.#outcome.fail('harm', `After ${after}, a replica has no link`);
      for (const server of this.#stage.servers)
        this.#terminal.transcript += `(The log on port ${server.port} ends:)\n${server.log().slice(-2000)}\n`;
    }
    for (const line of summaryOf(await replicaDifferences(this.#stage)))
      this.#outcome.fail('harm', `After ${after}, a replica differs from its primary: ${line}`);
  }

  async #expectWrites(after: string, printed: string): Promise<void> {
    const { refusesWrites, advice, outage } = this.#scene;
    const isExpected =
      this.#app.mayBeRefused ||
      this.#lostByOutage?.locksAppOut ||
      (refusesWrites ? after !== 'the change' : !advice && announcesRefusals(printed));
    // A new connection shows whether the project has the right password.
    await this.#app.pause();
    if ((await this.#app.writesMore(20, isExpected ? 500 : this.#stage.patienceMs)) || isExpected) return;
    const isUnfixed = after === 'the change' && (refusesWrites || outage);
    this.#outcome.fail(
      isUnfixed ? 'false success' : 'harm',
      `After ${after}, the app can't write: ${this.#app.lastError}`,
    );
  }

  #report(after: string, differences: readonly Difference[], verdict: Verdict = 'harm'): void {
    for (const line of summaryOf(differences))
      this.#outcome.fail(verdict, `Not announced or not accepted, after ${after}: ${line}`);
  }
}

const stateOf = ({ port, name, found }: Difference): string => `${port} ${name} ${found}`;
