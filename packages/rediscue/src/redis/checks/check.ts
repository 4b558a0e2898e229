/**
 * One thing that a Redis has to show. `rediscue verify` and the acceptance of a stack are lists of these. Drills and
 * rehearsals measure first, and their checks judge the measurement.
 */
export interface Check<Subject, Seen extends string | Proof = string> {
  /** Unique, and never renamed: programs read it. */
  name: string;
  /** The statement that is true if the check passes: `Your app can log in.` */
  what: string;
  /** Returns what was seen. Throws CheckFailed, also if a requirement is missing, and CheckLeftOut. */
  run(subject: Subject): Promise<Seen>;
}

/** What shows that a check passed. */
export interface Proof {
  /** One sentence with what was measured: `99 % of 200 PINGs took less than 0.6 ms.` */
  summary: string;
  /** Empty only for a check that isn't about Redis. */
  servers: readonly CountedServer[];
  /** A risk that remains, and what to do about it. */
  hint?: string | null;
}

/** A server that took part in a check, and what it counted itself. */
export interface CountedServer {
  address: string;
  /** Its `run_id`, which no other server has. */
  id: string;
  /** Commands that it executed for this check. */
  commands: number;
}

/** Why a check or a drill fails, and what to do about it. */
export class CheckFailed extends Error {
  readonly hint: string | null;
  readonly servers: readonly CountedServer[];

  constructor(
    message: string,
    hint: string | null = null,
    { servers = [], ...options }: ErrorOptions & { servers?: readonly CountedServer[] } = {},
  ) {
    super(message, options);
    this.name = 'CheckFailed';
    this.hint = hint;
    this.servers = servers;
  }
}

/** A check doesn't apply to its subject, or isn't safe there. The message says why. */
export class CheckLeftOut extends Error {}

export interface CheckResult<Status = 'passed' | 'failed' | 'left-out'> extends Proof {
  name: string;
  what: string;
  status: Status;
  /** What was seen, or why it failed or was left out. Empty if it passed and there is nothing to add. */
  summary: string;
  hint: string | null;
  durationMs: number;
}

/** What `verify`, a drill and a rehearsal return. */
export interface CheckReport<Document extends object = object> {
  /** What `--json` prints. */
  document: Document;
  results: readonly CheckResult<CheckResult['status'] | 'not-reached'>[];
}

/** Why the checks failed that did, one sentence each. */
export const failuresOf = (results: CheckReport['results']): string[] =>
  results.flatMap(({ status, summary }) => (status === 'failed' ? [summary] : []));

interface RunOptions {
  /** Its reason is thrown in place of a failure. */
  signal?: AbortSignal;
  /** Which other errors fail the check. The rest are bugs, and are thrown. */
  asFailure?(error: unknown): CheckFailed | null;
}

/** Runs a check, and times it. */
export async function runCheck<Subject>(
  check: Check<Subject, string | Proof>,
  subject: Subject,
  { signal, asFailure }: RunOptions = {},
): Promise<CheckResult> {
  const { name, what } = check;
  const began = performance.now();
  const result = (status: CheckResult['status'], seen: string | Proof, hint: string | null = null): CheckResult => {
    const { summary, servers } = typeof seen === 'string' ? { summary: seen, servers: [] } : seen;
    return { name, what, status, summary, hint, servers, durationMs: performance.now() - began };
  };
  try {
    const seen = await check.run(subject);
    return result('passed', seen, typeof seen === 'string' ? null : seen.hint);
  } catch (thrown) {
    signal?.throwIfAborted();
    if (thrown instanceof CheckLeftOut) return result('left-out', thrown.message);
    const error = thrown instanceof CheckFailed ? thrown : asFailure?.(thrown);
    if (!error) throw thrown;
    return result('failed', { summary: error.message, servers: error.servers }, error.hint);
  }
}

/** Runs checks that only read a measurement. */
export const judge = <Measured>(checks: readonly Check<Measured>[], measured: Measured): Promise<CheckResult[]> =>
  Promise.all(checks.map((check) => runCheck(check, measured)));

/** Fails a check from within an expression. */
export function fail(why: string): never {
  throw new CheckFailed(why);
}
