import { infoNumber } from '../../../facts/info.ts';
import { parseInfo } from '../../../redis/index.ts';
import type { Governor } from './governor.ts';
import type { LiveServer } from './server.ts';

const everyMs = 250;
/** The cost of a single command, which is how most arrive. Ours are pipelined and cost less. */
const minCommandMs = 0.005;

interface Measurement {
  at: number;
  busyMs: number;
  /** Commands of everybody, and our own. */
  commands: number;
  own: number;
}

/**
 * Regularly measures how busy the server's thread is with other clients, and passes that to the governor. The share of
 * each client follows from the number of commands. Versions before 6.2 don't report it: there, only small pages protect
 * others.
 */
export class UseMeter {
  readonly #server: LiveServer;
  readonly #governor: Governor;
  #last: Measurement | null = null;
  #dueAt = 0;

  constructor(server: LiveServer, governor: Governor) {
    this.#server = server;
    this.#governor = governor;
  }

  async measure(): Promise<void> {
    const at = performance.now();
    if (at < this.#dueAt) return;
    this.#dueAt = at + everyMs;
    const [cpu, stats] = (
      await this.#server.ask([
        ['INFO', 'cpu'],
        ['INFO', 'stats'],
      ])
    ).map(parseInfo);
    const [user, system] = [infoNumber(cpu, 'used_cpu_user_main_thread'), infoNumber(cpu, 'used_cpu_sys_main_thread')];
    const commands = infoNumber(stats, 'total_commands_processed');
    if (user === undefined || system === undefined || commands === undefined) {
      this.#dueAt = Number.POSITIVE_INFINITY;
      return;
    }
    const reading = { at, busyMs: 1000 * (user + system), commands, own: this.#server.commands };
    if (this.#last !== null) this.#governor.onOthers(useByOthers(this.#last, reading));
    this.#last = reading;
  }
}

function useByOthers(before: Measurement, now: Measurement): number {
  const commands = now.commands - before.commands;
  const others = Math.max(0, commands - (now.own - before.own));
  if (others === 0) return 0;
  const busyMs = Math.max((others / commands) * (now.busyMs - before.busyMs), others * minCommandMs);
  return busyMs / (now.at - before.at);
}
