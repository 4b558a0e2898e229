import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../../../common/time/wait.ts';
import { infoNumber } from '../../../facts/servers/info.ts';
import { runErrors } from '../../contract/errors.ts';
import { clientsLeftOn } from '../../harms/readonly.ts';
import type { Result, Way } from '../../plan/operation.ts';
import { save } from '../../saving/save.ts';
import { answers } from '../../servers/answers.ts';
import { writePrivately } from '../../servers/private-file.ts';
import { currentPrimary, primaryOf } from '../../servers/role.ts';
import { type RunServer, RunServers } from '../../servers/server.ts';
import { steadily } from '../../servers/steadily.ts';
import type { Tools } from '../../servers/tools.ts';
import { candidatesOf, failoverMs, finish, hasStarted, lostRole, pauseMs, relieve, tiltMs } from './sentinel-switch.ts';

const setPriority = ['CONFIG', 'SET', 'replica-priority'];
/** Where a run keeps the priority of the replica that it prefers, one way and the other. */
const priorityFiles = { do: 'successor-priority', undo: 'replica-priority' };

/** Lets Sentinel fail over until `from` is the primary again. */
export async function failBack(
  { sentinel, name, from, isStopped }: { sentinel: string; name: string; from: string; isStopped: boolean },
  tools: Tools,
): Promise<string | Result> {
  const watcher = await tools.server(sentinel);
  await restorePriority(from, 'undo', tools);
  await using _ = { [Symbol.asyncDispose]: () => restorePriority(from, 'undo', tools) };
  await untilDecided(watcher, name, from, tools);
  const demoted = new Set<string>();
  let connected = '';
  // Sentinel chooses among the replicas: with several, it may take more than one failover.
  for (let times = 0; times < 4; times += 1) {
    const now = await currentPrimary(watcher, name);
    if (now === from && demoted.size === 0) {
      await requireOnlyPrimary(watcher, name, from, tools);
      return (await answers(from, tools))
        ? `${from} is the primary`
        : `Sentinel still names ${from} as the primary. Not checked: it doesn't answer`;
    }
    if (now === from) {
      const failures = await Promise.all([...demoted].map((each) => clientsLeftOn(each, tools)));
      const failure = (await lostRole(from, tools)) ?? failures.find((each) => each) ?? null;
      return { text: `${from} is the primary again${connected}`, failure };
    }
    // While it is down, each failover would interrupt the writes for nothing.
    await tools.server(from);
    // An interruption may have left it a paused primary, which Sentinel can't choose.
    if (!isStopped && (await steadily(from, tools, primaryOf)) === null) {
      await untilDecided(watcher, name, now, tools);
      if ((await currentPrimary(watcher, name)) !== now) continue;
      if ((await steadily(now, tools, primaryOf)) !== null)
        throw runErrors.notPossible({
          why: `Sentinel names ${now}, which is a replica. Undo again later`,
          instead: null,
        });
      await finish(from, now, tools);
    }
    await prefer(watcher, name, from, 'undo', tools);
    ({ connected } = await relieve(watcher, name, now, tools));
    demoted.add(now);
  }
  throw runErrors.notPossible({ why: `Sentinel chooses other replicas than ${from}`, instead: null });
}

/**
 * Gives a replica the best priority for a while. Among equals Sentinel takes the lowest run ID, so it would only
 * alternate between two servers.
 */
export async function prefer(
  sentinel: RunServer,
  name: string,
  replica: string,
  way: Way,
  tools: Tools,
): Promise<void> {
  const priorityFile = priorityFiles[way];
  const candidates = () => candidatesOf(sentinel, name, tools);
  if ((await candidates()).every(({ address }) => address === replica)) return;
  const server = await tools.server(replica);
  const old = infoNumber(await server.info(), 'slave_priority') ?? 0;
  if (old <= 1) return;
  writePrivately(tools.folder, priorityFile, String(old));
  await server.all([[...setPriority, '1']]);
  if (infoNumber(await server.info(), 'slave_priority') !== 1) return rmSync(join(tools.folder, priorityFile));
  const isSeen = async () =>
    (await candidates()).some(({ address, priority }) => address === replica && priority === 1);
  await until(isSeen, failoverMs, tools);
}

/** Ends `prefer`, also after an interruption or a crash. Sentinel has saved the priority with the new role. */
export async function restorePriority(replica: string, way: Way, { target, folder }: Tools): Promise<void> {
  const file = join(folder, priorityFiles[way]);
  if (!existsSync(file)) return;
  await using group = new RunServers({ target, folder, signal: new AbortController().signal });
  await steadily(replica, { server: (each, ms) => group.get(each, ms) }, async (at) => {
    await at.call(...setPriority, readFileSync(file, 'utf8'));
    await save(at, ['replica-priority'], '');
  });
  rmSync(file);
}

/** Sentinel goes on with a failover that it has begun before an interruption, and names the old primary meanwhile. */
async function untilDecided(sentinel: RunServer, name: string, from: string, tools: Tools): Promise<void> {
  const isDecided = async () =>
    !hasStarted(await sentinel.call('SENTINEL', 'MASTERS'), name, from) ||
    (await currentPrimary(sentinel, name)) !== from;
  if (!(await until(isDecided, tiltMs, tools)))
    throw runErrors.notPossible({
      why: `Sentinel ${sentinel.name} is still failing over. Undo again later`,
      instead: null,
    });
}

/**
 * Throws unless the servers agree with Sentinel that this is the only primary. After an interrupted undo, Sentinel
 * needs some seconds to make the other one a replica.
 */
async function requireOnlyPrimary(sentinel: RunServer, name: string, primary: string, tools: Tools): Promise<void> {
  const sourceOf = (server: string) =>
    tools
      .server(server)
      .then(primaryOf)
      .catch(() => undefined);
  let why = '';
  const agree = async () => {
    const source = await sourceOf(primary);
    why = source ? `Sentinel names ${primary} as the primary, but it copies ${source}` : '';
    for (const { address } of await candidatesOf(sentinel, name, tools))
      if ((await sourceOf(address)) === null) why ||= `${primary} and ${address} are both primaries`;
    return why === '';
  };
  if (!(await until(agree, pauseMs, tools))) throw runErrors.notPossible({ why, instead: null });
}
