import { RediscueError } from '../../common/errors/errors.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import type { LostReplica } from '../../diagnose/sources/probes/lost-replica.ts';
import type { KnownQueues } from '../../facts/queues/queues.ts';
import type { SentCommands } from '../../redis/sent-commands.ts';
import type { ProjectTarget } from '../../run/diagnose/find-targets.ts';
import { errorOf } from '../calls/call.ts';
import { watchErrors } from '../errors.ts';
import type { Diagnosis } from '../incidents/root-cause.ts';
import { type Choose, maxTargetsAtOnce } from './choose-targets.ts';
import type { AgentClock } from './clock.ts';
import type { Session } from './session.ts';
import { lacksToken } from './session-messages.ts';

interface Options {
  session: Pick<Session, 'ask'>;
  folder: string;
  environment: Record<string, string>;
  /** The targets as typed. If empty, the project's declared targets. */
  targets: readonly string[];
  everyMs: () => number;
  /** How many targets there are, as far as is known before they are found. */
  expected: number;
  choose: Choose;
  /** Targets that a routine diagnosis leaves out for now, to save commands. */
  spared: () => ReadonlySet<string>;
  /** Facts that the agent remembers, and that a diagnosis may not find by itself. */
  remembered: () => { lostReplicas: LostReplica[]; knownQueues: KnownQueues[] };
  /** The targets, where their diagnosis comes later or has failed. `at`: when the search for them began. */
  onTargets: (found: readonly ProjectTarget[], at: number) => void;
  onDiagnosis: (diagnosis: Diagnosis, found: readonly ProjectTarget[], sent: SentCommands) => void;
  /** Why none could be made; it is tried again. */
  onFailure: (why: RediscueError) => void;
  clock: AgentClock;
}

/** While something fails, its cause may become visible only later. */
const urgentEveryMs = 1_500;
const budget = '5s';
/** On a busy machine, a shorter limit would stop each diagnosis before it is done. */
const limitMs = 60_000;
/** Probes wait this long for the first diagnosis, which knows which names lead to the same server. */
const headStartMs = 30_000;
/** The start of the agent waits this long for the first diagnosis. Probes don't wait for it. */
const startMs = 120_000;
/** A diagnosis that takes longer is overdue. */
const usualMs = 10_000;

interface DiagnosedTargets {
  targets: readonly ProjectTarget[];
  at: number;
}

/** Diagnoses now and then, and at once when something fails. Never two at a time. */
export class Diagnoses {
  readonly #options: Options;
  #cancelTimer: () => void = () => undefined;
  #running: Promise<void> | null = null;
  #startedAt = Number.NEGATIVE_INFINITY;
  #isWanted = false;
  #isUrgent = false;
  #isClosed = false;
  #count: number;
  /** The last time; null: never. */
  #found: readonly ProjectTarget[] | null = null;

  constructor(options: Options) {
    this.#options = options;
    this.#count = options.expected;
  }

  get isOverdue(): boolean {
    return this.#running !== null && this.#options.clock.steady() - this.#startedAt > usualMs;
  }

  /** The running one has used half of its time limit. */
  get isStuck(): boolean {
    return this.#running !== null && this.#options.clock.steady() - this.#startedAt > limitMs / 2;
  }

  /** Something failed, or changed. The next one begins after this call. */
  soon(): void {
    if (this.#running !== null) this.#isWanted = true;
    else this.#hurry();
  }

  run(): Promise<void> {
    this.#running ??= this.#diagnose().finally(() => {
      this.#running = null;
      this.#isUrgent = false;
      if (this.#isWanted) this.#hurry();
      else this.#schedule(this.#options.everyMs());
      this.#isWanted = false;
    });
    return this.#running;
  }

  /** Waits a while for the first one. On a busy machine, that may end before anything was found: `isWorthRetry`. */
  async runFirst(isWorthRetry: () => boolean): Promise<void> {
    const first = this.run().then(() => (isWorthRetry() && !this.#isClosed ? this.run() : undefined));
    let cancel = (): void => undefined;
    const late = new Promise<void>((resolve) => {
      cancel = this.#options.clock.after(startMs, resolve);
    });
    await Promise.race([first, late]).finally(cancel);
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelTimer();
  }

  #hurry(): void {
    this.#isUrgent = true;
    this.#schedule(urgentEveryMs - (this.#options.clock.steady() - this.#startedAt));
  }

  #schedule(afterMs: number): void {
    if (this.#isClosed) return;
    this.#cancelTimer();
    this.#cancelTimer = this.#options.clock.after(Math.max(0, afterMs), () => void this.run());
  }

  async #diagnose(): Promise<void> {
    const { clock, choose, onTargets, onDiagnosis, onFailure } = this.#options;
    this.#startedAt = clock.steady();
    const spared = this.#isUrgent ? new Set<string>() : this.#options.spared();
    const isPartial = this.#count > maxTargetsAtOnce || spared.size > 0 || this.#found?.some(lacksToken);
    const isFirst = this.#found === null;
    const before = isPartial || isFirst ? await this.#find() : null;
    if (this.#isClosed) return;
    const known = before instanceof RediscueError ? null : before;
    const due = known && dueOf(known.targets, spared);
    if (known && due) onTargets(known.targets, known.at);
    const some = due && choose(due, this.#isUrgent);
    if (some?.length === 0) return;
    const at = clock.now();
    const cancelEarly = known && !due && clock.after(headStartMs, () => this.#announce(known));
    const made = await this.#ask(some?.map(({ text }) => text) ?? this.#options.targets);
    if (cancelEarly) cancelEarly();
    if (this.#isClosed) return;
    if (made instanceof RediscueError) onFailure(made);
    // The files may have changed meanwhile.
    const found = isFirst && known !== null && clock.now() - known.at < usualMs ? known : await this.#find();
    if (this.#isClosed) return;
    if (made instanceof RediscueError) {
      if (!(found instanceof RediscueError)) this.#announce(found);
      return;
    }
    if (found instanceof RediscueError) return onFailure(found);
    const only = some && { only: new Set(some.map(({ name }) => name)) };
    onDiagnosis({ at, report: made.report, ...only }, found.targets, made.sent);
  }

  #announce({ targets, at }: DiagnosedTargets): void {
    if (!this.#isClosed) this.#options.onTargets(targets, at);
  }

  async #ask(targets: readonly string[]): Promise<{ report: Report; sent: SentCommands } | RediscueError> {
    const { session, folder, environment, remembered } = this.#options;
    const diagnose = { targets, budget, ...remembered() };
    const reply = await session.ask({ folder, environment, diagnose }, limitMs);
    if (reply === null || !('diagnosis' in reply)) return noDiagnosis(reply);
    const { diagnosis, sent } = reply;
    return diagnosis.kind === 'done' ? { report: diagnosis.document, sent } : errorOf(diagnosis.error);
  }

  async #find(): Promise<DiagnosedTargets | RediscueError> {
    const { session, folder, environment, targets, clock } = this.#options;
    const at = clock.now();
    const reply = await session.ask({ folder, environment, targets }, limitMs);
    if (reply === null || !('targets' in reply)) return noDiagnosis(reply);
    // A busy machine may need longer to read them. The earlier targets stay watched.
    if (reply.targets.length === 0) return noDiagnosis({ error: 'no Redis was found in time' });
    this.#count = reply.targets.length;
    this.#found = reply.targets;
    return { targets: reply.targets, at };
  }
}

/** The targets to choose from; null: all of them. Many at once would keep a processor busy until the next time. */
function dueOf(found: readonly ProjectTarget[], spared: ReadonlySet<string>): ProjectTarget[] | null {
  // Then the error of the diagnosis says why.
  if (found.every(lacksToken)) return null;
  const due = found.filter((each) => !spared.has(each.target.fact.name) && !lacksToken(each));
  return found.length <= maxTargetsAtOnce && due.length === found.length ? null : due;
}

function noDiagnosis(reply: object | null): RediscueError {
  if (reply === null) return watchErrors.tooSlow({});
  return watchErrors.noDiagnosis({ why: 'error' in reply ? String(reply.error) : 'no answer' });
}
