import type { ServerWaits } from '../../../../facts/waits.ts';
import { keepNewest } from './queues.ts';

/** The kernel doubles its pause after each try, so this is over a second without any sign of the peer. */
const deadAfterResends = 3;

type Dead = ServerWaits['dead'][number];

/** Finds the connections on which the kernel sends a request again and again, and that never recover. */
export class DeadConnections {
  readonly #closed: Dead[] = [];
  #open = new Map<string, { span: Dead; resends: number }>();

  get spans(): Dead[] {
    const open = [...this.#open.values()].filter(({ resends }) => resends >= deadAfterResends);
    const all = [...this.#closed];
    for (const { span } of open) keepNewest(all, span);
    return all;
  }

  /** `sample` has all of the app's sockets to one server. */
  add(nowMs: number, sample: readonly { socket: string; resends: number }[]): void {
    const before = this.#open;
    this.#open = new Map();
    for (const { socket, resends } of sample) {
      const last = before.get(socket);
      before.delete(socket);
      const fromMs = last && resends >= last.resends ? last.span.fromMs : nowMs;
      if (resends > 0) this.#open.set(socket, { span: { fromMs, untilMs: nowMs, isOpen: true }, resends });
    }
    for (const { span, resends } of before.values())
      if (resends >= deadAfterResends) keepNewest(this.#closed, { ...span, isOpen: false });
  }
}
