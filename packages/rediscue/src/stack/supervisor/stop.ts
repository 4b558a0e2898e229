import { setTimeout as sleep } from 'node:timers/promises';
import { persistenceOf } from '../held/on-disk.ts';
import { write } from './journal.ts';
import type { Members } from './members.ts';
import type { ProcessWatch } from './process-watch.ts';

/**
 * A server may need long to save a large snapshot when it stops. After this time it is killed: its log of commands is
 * complete.
 */
const patienceMs = 120_000;
/** A server that still runs after this time is saving, or cannot save. */
const savingMs = 1000;
const everyMs = 10;

/**
 * Stops all members without losing data: first the proxy, so that no more writes come, and the Sentinels, which could
 * start a failover, then the primary while its replicas can still catch up.
 */
export async function stopAll(members: Members): Promise<void> {
  const { layout, sentinels, nodes, proxy } = members;
  const isPrimary = ({ answer }: (typeof nodes)[number]) => answer?.replication?.role === 'primary';
  const stopNode = async (node: (typeof nodes)[number]) => {
    const { keeps } = await persistenceOf(layout.member(node.member));
    // Without a last snapshot, which a server on a full disk would insist on.
    const endNow = () => void node.talk.ask([['SHUTDOWN', 'NOSAVE']]);
    // If its log was deleted, the last snapshot is all that is left.
    await stop(node, keeps === 'log' && !members.held.isIncomplete(node.member.name) ? endNow : undefined);
  };
  await Promise.all([...sentinels, ...(proxy === null ? [] : [proxy])].map((each) => stop(each)));
  await Promise.all(nodes.filter(isPrimary).map(stopNode));
  await Promise.all(nodes.map(stopNode));
  write(layout.journal, { event: 'stopped', member: null, text: 'All servers stopped. Your data is kept' });
}

/** `insist`: called once when it still runs after a second. */
async function stop(watch: ProcessWatch, insist?: () => void): Promise<void> {
  const began = performance.now();
  watch.terminate();
  let hasInsisted = insist === undefined;
  while (watch.pid !== null) {
    if (performance.now() > began + patienceMs) watch.kill();
    // It reacts only after it has saved its snapshot, or has failed to.
    if (!hasInsisted && performance.now() > began + savingMs) {
      hasInsisted = true;
      insist?.();
    }
    await sleep(everyMs);
    watch.check();
  }
}
