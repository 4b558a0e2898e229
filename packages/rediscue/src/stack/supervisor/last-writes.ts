import type { Members } from './members.ts';

/** A healthy replica answers within this time. */
const answerMs = 500;
/**
 * Replicas read what a primary sent before its end within a few ms, on a busy machine within the first limit. A primary
 * that is cut off sends nothing more.
 */
const readMs = { ended: 500, cut: 100 };

/**
 * Asks the replicas of a primary that has exited until they have read all that it sent. With their earlier answers, a
 * replica with less data might be chosen, and writes that another one has confirmed would be lost.
 */
export async function awaitLastWrites({ nodes, stack }: Members, primary: string | undefined): Promise<void> {
  const until =
    performance.now() +
    (nodes.some(({ member, process }) => member.name === primary && process === 'ended') ? readMs.ended : readMs.cut);
  const port = nodes.find(({ member }) => member.name === primary)?.member.port;
  // The replicas of other shards keep their links.
  const isOfShard = ({ answer }: Members['nodes'][number]) =>
    stack.topology !== 'cluster' || (answer?.replication?.role === 'replica' && answer.replication.of === port);
  const living = nodes.filter((node) => node.process === 'running' && node.talk.isOpen && isOfShard(node));
  const isReading = () =>
    living.some(({ answer }) => answer?.replication?.role === 'replica' && answer.replication.isLinked);
  do await Promise.all(living.map((node) => node.askNow(answerMs)));
  while (isReading() && performance.now() < until);
}
