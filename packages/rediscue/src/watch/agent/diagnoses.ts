import { type FailureStatus, RediscueError } from '../../common/errors.ts';
import type { LostReplica } from '../../diagnose/probes/lost-replica.ts';
import type { ErrorDocument, Report } from '../../diagnose/report/contract.ts';
import type { SentCommands } from '../../redis/sent-commands.ts';
import { watchErrors } from '../errors.ts';
import type { Diagnosis } from '../incidents/root-cause.ts';
import { type Choose, mostAtOnce } from './choose-targets.ts';
import type { AgentClock } from './clock.ts';
import type { Session } from './session.ts';
import type { ProjectTarget } from './session-messages.ts';

interface Options {
  session: Pick<Session, 'ask'>;
  folder: string;
  environment: Record<string, string>;
  /** As typed, or none: what is declared. */
  targets: readonly string[];
  everyMs: () => number;
  /** How many targets there are, as far as is known before they are found. */
  expected: number;
  choose: Choose;
  /** Targets that a routine diagnosis leaves out for now, to save commands. */
  spared: () => ReadonlySet<string>;
  lostReplicas: () => LostReplica[];
  /** Of many targets, before the first of them are diagnosed. */
  onTargets: (found: readonly ProjectTarget[]) => void;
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

  constructor(options: Options) {
    this.#options = options;
    this.#count = options.expected;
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
    const { session, folder, environment, targets, lostReplicas, clock, onDiagnosis, onFailure } = this.#options;
    this.#startedAt = clock.steady();
    const at = clock.now();
    const spared = this.#isUrgent ? new Set<string>() : this.#options.spared();
    const some = this.#count > mostAtOnce || spared.size > 0 ? await this.#someTargets(spared) : null;
    if (this.#isClosed || some?.length === 0) return;
    const argv = ['diagnose', ...(some?.map(({ text }) => text) ?? targets), '--json', '--budget', budget];
    const reply = await session.ask({ folder, environment, argv, lostReplicas: lostReplicas() }, limitMs);
    if (this.#isClosed) return;
    if (reply === null || !('answer' in reply)) return onFailure(noDiagnosis(reply));
    const { report, error } = read(reply.answer.stdout);
    if (report === undefined) return onFailure(error ?? noDiagnosis({ error: reply.answer.stderr.trim() }));
    const found = await this.#find();
    if (this.#isClosed || found === null) return;
    onDiagnosis({ at, report, ...(some && { only: new Set(some.map(({ name }) => name)) }) }, found, reply.sent ?? {});
  }

  async #find(): Promise<readonly ProjectTarget[] | null> {
    const { session, folder, environment, targets, onFailure } = this.#options;
    const reply = await session.ask({ folder, environment, targets }, limitMs);
    if (this.#isClosed) return null;
    if (reply !== null && 'targets' in reply) {
      if (reply.targets.length === 0) {
        // A busy machine may need longer to read them. What was watched before still is.
        onFailure(noDiagnosis({ error: 'no Redis was found in time' }));
        return null;
      }
      this.#count = reply.targets.length;
      return reply.targets;
    }
    onFailure(noDiagnosis(reply));
    return null;
  }

  /** All at once would keep a processor busy for longer than until the next time. Null: all of them. */
  async #someTargets(spared: ReadonlySet<string>) {
    const { choose, onTargets } = this.#options;
    const found = await this.#find();
    const due = found?.filter(({ target }) => !spared.has(target.fact.name)) ?? [];
    if (found === null || (found.length <= mostAtOnce && due.length === found.length)) return null;
    onTargets(found);
    return choose(due, this.#isUrgent);
  }
}

function noDiagnosis(reply: object | null): RediscueError {
  if (reply === null) return watchErrors.noDiagnosis({ why: 'it took too long' });
  return watchErrors.noDiagnosis({ why: 'error' in reply ? String(reply.error) : 'no answer' });
}

/** With exit status 3, the report is part of the error document. */
function read(text: string): { report?: Report; error?: RediscueError } {
  try {
    const document = JSON.parse(text) as Report | ErrorDocument;
    if (!('error' in document)) return { report: document };
    const { code, message, hint, exit } = document.error;
    const error = new RediscueError(code, exit as FailureStatus, message, hint);
    return document.report === undefined ? { error } : { error, report: document.report };
  } catch {
    return {};
  }
}
