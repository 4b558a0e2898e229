import { setTimeout as sleep } from 'node:timers/promises';
import { primaryName } from '../stack.ts';
import type { Leadership } from './leadership.ts';
import type { Members } from './members.ts';
import type { NodeAnswer, SentinelAnswer } from './questions.ts';
import type { Watch } from './watch.ts';

/** A primary that hasn't stepped down by then loses its replicas, so that it takes no writes after its pause. */
const stepDownMs = 500;

/**
 * Makes a replica the primary. It takes writes as soon as it answers, and the other nodes and the Sentinels are
 * informed at once. `outgoing`: the paused primary of a planned failover.
 */
export async function promote(
  successor: Watch<NodeAnswer>,
  members: Members,
  leadership: Leadership,
  outgoing?: Watch<NodeAnswer>,
): Promise<void> {
  await successor.talk.send('REPLICAOF', 'NO', 'ONE');
  leadership.take(successor.member.name, epochOver(members, leadership));
  successor.forget();
  const others = members.nodes.filter((node) => node !== successor && node.process === 'running');
  const { host } = members.stack;
  // A primary without replicas answers NOREPLICAS even during a pause. So they stay until it has closed its clients.
  const steppedDown = outgoing && follow(outgoing, successor, host);
  const mayLeave = steppedDown && Promise.race([Promise.allSettled([steppedDown]), sleep(stepDownMs)]);
  await allOf([
    ...others.map(async (node) => {
      if (node === outgoing) return steppedDown;
      if (mayLeave) await mayLeave;
      return follow(node, successor, host);
    }),
    announce(members.sentinels, members, leadership),
    successor.talk.send('CONFIG', 'REWRITE'),
  ]);
}

/**
 * In parallel, so that a member that hangs or refuses does not block the others. Then throws the first error, if any.
 */
async function allOf(tasks: readonly Promise<unknown>[]): Promise<void> {
  const failed = (await Promise.allSettled(tasks)).find(({ status }) => status === 'rejected');
  if (failed?.status === 'rejected') throw failed.reason;
}

/**
 * It refuses writes as soon as it answers. Its clients are disconnected at the same time, so that they find the new
 * primary, and no write is refused.
 */
export async function follow(node: Watch<NodeAnswer>, leader: Watch<NodeAnswer>, host: string): Promise<void> {
  const wasReplica = node.answer?.replication?.role === 'replica';
  await node.talk.sendAll([
    // First, because REPLICAOF answers clients that wait in BLPOP with an error.
    ...(wasReplica ? [] : ['normal', 'pubsub'].map((type) => ['CLIENT', 'KILL', 'TYPE', type, 'SKIPME', 'yes'])),
    ['REPLICAOF', host, String(leader.member.port)],
  ]);
  node.forget();
  await node.talk.send('CONFIG', 'REWRITE');
}

/** Higher than the Sentinels' epoch, so that their decision is older. */
const epochOver = ({ sentinels }: Members, { current }: Leadership): number =>
  1 + Math.max(current?.epoch ?? 0, ...sentinels.map(({ last }) => last?.epoch ?? 0));

/**
 * Longer than a Sentinel waits between two rounds of its timer: at most 100 ms. Source: sentinel.c, `sentinelTimer`.
 */
const roundMs = 110;

/**
 * Makes a Sentinel that has just learnt of a new primary run its timer before it answers clients. Until then it calls
 * the new primary `disconnected`, which node-redis takes for "no primary": it then waits a second before it asks again.
 *
 * This stops the process and resumes it. A resumed process first runs its due timers, and only then reads its sockets,
 * because the stop interrupts its wait. Source: signal(7), "Interruption of system calls and library functions by stop
 * signals".
 */
async function catchUp({ pid, process: state }: Watch<SentinelAnswer>): Promise<void> {
  if (pid === null || state !== 'running') return;
  signal(pid, 'SIGSTOP');
  try {
    await sleep(roundMs);
  } finally {
    signal(pid, 'SIGCONT');
  }
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    // It has just exited, and will be started again.
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/**
 * Informs the Sentinels about the primary, with the hello message that they send each other, and a higher epoch. They
 * accept it at once and send `+switch-master` to clients. Otherwise that waits for their next check of the servers (a
 * second after a failover). The message also names its sender, so the Sentinels discover each other without waiting two
 * seconds. Source: sentinel.c, `sentinelProcessHelloMessage`.
 */
export async function announce(
  to: readonly Watch<SentinelAnswer>[],
  members: Members,
  leadership: Leadership,
): Promise<void> {
  const { stack, sentinels } = members;
  const { current } = leadership;
  const leader = stack.nodes.find(({ name }) => name === current?.name);
  const known = sentinels.flatMap(({ member, last }) => (last === null ? [] : { member, id: last.id }));
  if (leader === undefined || current === null) return;
  const isContradicted = sentinels.some(
    ({ last }) => last !== null && last.port !== leader.port && last.epoch >= current.epoch,
  );
  const epoch = isContradicted ? epochOver(members, leadership) : current.epoch;
  if (isContradicted) leadership.take(leader.name, epoch);
  await allOf(
    to.map(async (sentinel) => {
      const hellos = known
        .filter(({ member }) => member !== sentinel.member)
        .map(({ member, id }) =>
          [stack.host, member.port, id, epoch, primaryName, stack.host, leader.port, epoch].join(','),
        );
      await Promise.all(hellos.map((hello) => sentinel.talk.send('PUBLISH', '__sentinel__:hello', hello)));
      // Nothing waits for this: writes work again already.
      if (sentinel.last?.port !== leader.port) void catchUp(sentinel);
      sentinel.forget();
    }),
  );
}
