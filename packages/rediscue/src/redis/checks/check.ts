/** One thing that a running Redis has to show. `rediscue verify` and the acceptance of a stack are lists of these. */
export interface Check<Subject, Proof> {
  /** Unique, and never renamed: programs read it. */
  name: string;
  /** The statement that is true if the check passes: `Your app can log in.` */
  what: string;
  /** Returns what was seen. Throws CheckFailed, also if a requirement is missing, and CheckLeftOut. */
  run(subject: Subject): Promise<Proof>;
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

export type CheckOutcome<Proof> = { durationMs: number } & (
  | { status: 'passed'; proof: Proof }
  | { status: 'failed'; error: CheckFailed }
  | { status: 'left-out'; error: CheckLeftOut }
);

/**
 * Runs a check, and times it. `asFailure` says which other errors fail the check. The rest are bugs, and are thrown, as
 * is the reason of an aborted signal.
 */
export async function runCheck<Subject extends { signal: AbortSignal }, Proof>(
  check: Check<Subject, Proof>,
  subject: Subject,
  asFailure: (error: unknown) => CheckFailed | null,
): Promise<CheckOutcome<Proof>> {
  const began = performance.now();
  try {
    const proof = await check.run(subject);
    return { status: 'passed', proof, durationMs: performance.now() - began };
  } catch (thrown) {
    subject.signal.throwIfAborted();
    const durationMs = performance.now() - began;
    if (thrown instanceof CheckLeftOut) return { status: 'left-out', error: thrown, durationMs };
    const error = thrown instanceof CheckFailed ? thrown : asFailure(thrown);
    if (error === null) throw thrown;
    return { status: 'failed', error, durationMs };
  }
}
