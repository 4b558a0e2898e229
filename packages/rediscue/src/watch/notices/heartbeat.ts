import { type Clock, systemClock } from './clock.ts';
import { post } from './post.ts';

const everyMs = 60_000;

interface Options {
  address: string;
  /** Whether the agent does its work: a process that only exists is not alive. */
  isAlive?: () => boolean;
  clock?: Clock;
  log?: (text: string) => void;
}

/**
 * Requests the address every minute, so that another service notices a dead agent. Returns a function that stops it. A
 * failure is only logged, because that service alerts people.
 */
export function startHeartbeat({
  address,
  isAlive = () => true,
  clock = systemClock,
  log = () => undefined,
}: Options): () => void {
  const stopping = new AbortController();
  let cancel = () => {};
  let wasSent = true;
  const beat = async (): Promise<void> => {
    cancel = clock.after(everyMs, beat);
    if (!isAlive()) return;
    const delivery = await post(address, { sending: { now: clock.now(), signal: stopping.signal } });
    if (stopping.signal.aborted) return;
    if (!delivery.ok && wasSent) log(`The heartbeat can't be sent: ${delivery.why}.`);
    if (delivery.ok && !wasSent) log('The heartbeat is sent again.');
    wasSent = delivery.ok;
  };
  void beat();
  return () => {
    cancel();
    stopping.abort();
  };
}
