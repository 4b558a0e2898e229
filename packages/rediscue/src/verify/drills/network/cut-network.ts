import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { quoted } from '../../../common/text/quoted.ts';
import { drillErrors } from '../errors.ts';
import { type CutPlan, type GuardMessage, heartbeatMs, leftover, restore } from './cut-plan.ts';

/** In a checkout it is beside this file; in the published package it is a file in `dist/`. */
const program = fileURLToPath(
  new URL(import.meta.url.endsWith('.ts') ? './guard.ts' : './network-guard.mjs', import.meta.url),
);

/** A network that is cut until `heal`, and no longer than this process lives. */
export class CutNetwork {
  readonly #plan: CutPlan;
  readonly #guard: ChildProcessWithoutNullStreams;
  readonly #messages: AsyncIterator<string>;
  readonly #heartbeat: NodeJS.Timeout;
  #healed: Promise<void> | null = null;

  private constructor(plan: CutPlan, environment: NodeJS.ProcessEnv) {
    this.#plan = plan;
    this.#guard = spawn(process.execPath, [program], {
      cwd: plan.folder,
      env: environment,
      detached: true,
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    this.#guard.on('error', () => undefined);
    this.#guard.stdin.on('error', () => undefined);
    this.#guard.stderr.resume();
    this.#heartbeat = setInterval(() => this.#guard.stdin.write('\n'), heartbeatMs).unref();
    this.#messages = createInterface(this.#guard.stdout)[Symbol.asyncIterator]();
  }

  /** Throws `drill/not-possible` if the network can't be cut, after it was restored. */
  static async cut(plan: CutPlan, environment: NodeJS.ProcessEnv): Promise<CutNetwork> {
    const network = new CutNetwork(plan, environment);
    network.#guard.stdin.write(`${JSON.stringify(plan)}\n`);
    const message = await network.#next();
    if (message?.event === 'cut') return network;
    if (message === null) await network.heal();
    const why = message?.event === 'failed' ? message.why : 'its process stopped';
    throw drillErrors.notPossible({ why: `the network can't be cut: ${why}`, instead: null });
  }

  /** Throws `drill/not-healed`. */
  heal(): Promise<void> {
    this.#healed ??= this.#heal();
    return this.#healed;
  }

  async #heal(): Promise<void> {
    clearInterval(this.#heartbeat);
    this.#guard.stdin.end();
    const message = await this.#next();
    // Somebody has killed the guard.
    const why = message?.event === 'healed' ? message.why : await restore(this.#plan);
    if (this.#guard.exitCode === null && this.#guard.signalCode === null) await once(this.#guard, 'exit');
    if (why !== null) throw notHealed(this.#plan, why);
  }

  async #next(): Promise<GuardMessage | null> {
    const { done, value } = await this.#messages.next();
    return done ? null : JSON.parse(value);
  }
}

/**
 * Restores a network that an earlier drill left cut, when all of its processes were killed. Throws `drill/not-healed`,
 * and `drill/not-possible` if that drill still runs.
 */
export async function healLeftover(project: string): Promise<boolean> {
  const found = leftover(project);
  if (found === null) return false;
  if (found.isGuarded)
    throw drillErrors.notPossible({ why: 'another drill has cut a network now', instead: 'Wait until it is over.' });
  const why = await restore(found.plan);
  if (why !== null) throw notHealed(found.plan, why);
  return true;
}

const notHealed = ({ heal }: CutPlan, why: string) =>
  drillErrors.notHealed({ why, command: heal.map((command) => command.map(quoted).join(' ')).join(' && ') });
