import { errors } from '../../common/errors/errors.ts';
import { userName } from '../../common/os/proc.ts';
import { type ProgramResult, runProgram } from '../../common/os/run-program.ts';
import { duration } from '../../common/time/duration.ts';
import type { Target } from '../../redis/target/index.ts';
import { type HeldServers, type RunServer, RunServers } from './server.ts';

/** What operations may use. Everything ends with `signal`. */
export interface Tools {
  /** The project's folder. */
  project: string;
  /** The folder of this run, which only its owner can read: for copies and new secrets. */
  folder: string;
  /** The Redis that the run is about, with its credentials. Throws `diagnose/no-target` if it is only about files. */
  readonly target: Target;
  /** Credentials of stores, and `REDIS_ADMIN_URL`. */
  environment: Readonly<Record<string, string | undefined>>;
  signal: AbortSignal;
  /** Nobody has asked for this plan, so it creates nothing, not even for a moment. */
  onlyReads?: boolean | undefined;
  /** The user accepts that an undo makes a server evict keys, and that keys go if they can't be saved. */
  acceptsDataLoss: boolean;
  /** The user accepts that clients get errors after the change. */
  acceptsErrors: boolean;
  /**
   * A server of the target, as administrator where `REDIS_ADMIN_URL` or the stack has one. With `withinMs` it waits
   * until the server answers. Throws `server/unusable` and `run/no-server`.
   */
  server(name: string, withinMs?: number): Promise<RunServer>;
  /** The same for a server that may have no free connection: it keeps trying, and a plan keeps it for its run. */
  hold(name: string, withinMs: number, advice?: string): Promise<RunServer>;
  /** Runs a program on this machine. Its status is part of the result; throws only if it can't be started. */
  program(argv: readonly string[], options?: { input?: string; timeoutMs?: number }): Promise<ProgramResult>;
  /** What the current step is doing now: `120,000 of 448,000 keys`. */
  progress(text: string): void;
  /** Closes something that outlives one part of a step, when the run or its undo ends. */
  atEnd(close: () => Promise<void>): void;
}

/** The tools of one run; its connections are closed when they are disposed of. */
export function openTools(
  given: Pick<Tools, 'project' | 'folder' | 'environment' | 'signal' | 'progress'> & {
    target: Target | null;
    acceptsDataLoss?: boolean;
    acceptsErrors?: boolean;
    held?: HeldServers | undefined;
    onlyReads?: boolean | undefined;
  },
): Tools & AsyncDisposable {
  const { target: known, acceptsDataLoss = false, acceptsErrors = false, held: _, ...others } = given;
  const target = (): Target => {
    if (known === null) throw errors.noTarget({});
    return known;
  };
  const closers: (() => Promise<void>)[] = [];
  let opened: RunServers | null = null;
  const servers = () => {
    opened ??= new RunServers({ ...given, target: target() });
    return opened;
  };
  return {
    ...others,
    acceptsDataLoss,
    acceptsErrors,
    get target() {
      return target();
    },
    server: (name, withinMs) => servers().get(name, withinMs),
    hold: (name, withinMs, advice = `Close any client of ${name}`) =>
      servers().hold(name, withinMs, () =>
        given.progress(`${advice} to let this in. Trying for ${duration(withinMs)}`),
      ),
    program: (argv, options) => runProgram(withoutRunuser(argv), given.project, given.signal, options),
    atEnd: (close) => void closers.push(close),
    [Symbol.asyncDispose]: async () => {
      for (const close of closers.splice(0)) await close();
      await opened?.[Symbol.asyncDispose]();
    },
  };
}

/** Only root may call `runuser -u redis -- …`, and the user `redis` doesn't need it. */
function withoutRunuser(argv: readonly string[]): readonly string[] {
  const [program, option, user, end] = argv;
  const uid = process.getuid?.();
  const isRunuser = program === 'runuser' && option === '-u' && end === '--';
  return isRunuser && uid !== undefined && userName(uid) === user ? argv.slice(4) : argv;
}
