import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { RedisError } from '../../redis/index.ts';
import { persistenceOf } from '../held/on-disk.ts';
import type { DesiredState } from '../stack.ts';
import { readWanted } from '../wanted.ts';
import { write } from './journal.ts';
import type { Members } from './members.ts';
import type { ProcessWatch } from './process-watch.ts';

/**
 * A server may need long to save a large snapshot when it stops. After this time it is killed, unless its data needs
 * that snapshot.
 */
const patienceMs = 120_000;
/** A server that still runs after this time is saving, or cannot save. */
const savingMs = 1000;
const everyMs = 10;

/**
 * Stops all members without losing data: first the proxy, so that no more writes come, and the Sentinels, which could
 * start a failover, then the primary while its replicas can still catch up.
 * Returns the servers that can't save their data, or exited before they had. Then their replicas still run.
 */
export async function stopAll(members: Members): Promise<Pick<DesiredState, 'unsaved' | 'exited'> | null> {
  const { layout, sentinels, nodes, proxy, stack } = members;
  const primaries = nodes.filter(({ answer }) => answer?.replication?.role === 'primary');
  const isDiscarded = () => !existsSync(layout.stack) || readWanted(layout.folder)?.discardsData === true;
  const unsaved: string[] = [];
  const exited: string[] = [];
  const stopNode = async (node: Node) => {
    const { name } = node.member;
    const { keeps, snapshot } = await persistenceOf(layout.member(node.member));
    // If its log was deleted or turned off, the last snapshot is all that is left.
    const hasLog = keeps === 'log' && !members.held.isIncomplete(name) && node.answer?.appendOnly !== null;
    const isCopy = node.answer?.replication?.role === 'replica' && primaries.length >= stack.primaries;
    const needsSnapshot = () => keeps !== 'nothing' && !hasLog && !isCopy && !isDiscarded();
    const isStuck = async () => {
      if (needsSnapshot()) return failsToSave(node);
      // Without a last snapshot, which a server on a full disk would insist on.
      const outcome = await node.talk.shutDown('NOSAVE');
      // If its socket was deleted, only the open connection reaches it.
      if (outcome === 'no-answer') await node.talk.ask([['SHUTDOWN', 'NOSAVE']]);
      return false;
    };
    // Nothing else ends the wait for a server that neither stops nor says why.
    const isCalledOff = () => needsSnapshot() && readWanted(layout.folder)?.state === 'up';
    const [hasData, before] = [hasOwnData(node, members), await versionOf(snapshot)];
    if (!(await stop(node, { isStuck, isSpared: needsSnapshot, isCalledOff }))) unsaved.push(name);
    // The exit status is unknown if another supervisor has started it.
    else if (hasData && needsSnapshot() && (await versionOf(snapshot)) === before) exited.push(name);
  };
  await Promise.all([...sentinels, ...(proxy === null ? [] : [proxy])].map((each) => stop(each)));
  for (const group of [primaries, nodes]) {
    await Promise.all(group.map(stopNode));
    if (exited.length > 0) return { unsaved: [...unsaved, ...exited], exited };
    if (unsaved.length > 0) return { unsaved };
  }
  write(layout.journal, { event: 'stopped', member: null, text: 'All servers stopped. Your data is kept' });
  return null;
}

type Node = Members['nodes'][number];

/** A server that still loads has nothing to save, and one without a folder was rescued, or has replicas. */
const hasOwnData = ({ member, pid, process, answer, isHomeless }: Node, { held }: Members): boolean =>
  held.knows(member.name, pid) &&
  process !== 'ending' &&
  !isHomeless &&
  !answer?.isLoading &&
  answer?.replication?.role !== 'replica';

/** Each save replaces the file. */
const versionOf = (snapshot: string): Promise<string | null> =>
  stat(snapshot).then(
    ({ ino, mtimeMs }) => `${ino} ${mtimeMs}`,
    () => null,
  );

/** SHUTDOWN only answers if it fails, also for reasons that pass. A SAVE that can't write answers a bare ERR. */
async function failsToSave({ talk }: Node): Promise<boolean> {
  await talk.shutDown();
  const [reply] = (await talk.ask([['SAVE']])) ?? [];
  return reply instanceof RedisError && /^(ERR\s*$|BUSY )/.test(reply.text);
}

interface StopChecks {
  /** Asked each second while it still runs. */
  isStuck?: () => Promise<boolean>;
  /** It must not be killed. */
  isSpared?: () => boolean;
  isCalledOff?: () => boolean;
}

/** False if it keeps running, because it is stuck or the stop was called off. */
async function stop(watch: ProcessWatch, { isStuck, isSpared, isCalledOff }: StopChecks = {}): Promise<boolean> {
  const began = performance.now();
  let askAt = began + savingMs;
  let hasFailed = false;
  watch.terminate();
  while (watch.pid !== null) {
    if (hasFailed || (performance.now() > began + savingMs && isCalledOff?.())) {
      watch.keepRunning();
      return false;
    }
    if (performance.now() > began + patienceMs && !isSpared?.()) watch.kill();
    // It reacts only after it has saved its snapshot, or has failed to.
    if (performance.now() > askAt) {
      askAt = Number.POSITIVE_INFINITY;
      void isStuck?.().then((answer) => {
        hasFailed = answer;
        askAt = performance.now() + savingMs;
      });
    }
    await sleep(everyMs);
    watch.check();
  }
  return true;
}
