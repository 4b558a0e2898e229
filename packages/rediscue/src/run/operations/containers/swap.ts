/**
 * Puts one container in the place of another. The one that ran is only removed once its successor runs. Until then it
 * waits under another name, and it runs again if a step fails.
 */
import { poll } from '../../../common/time/wait.ts';
import { runErrors } from '../../contract/errors.ts';
import { putBackOthersData, removeHelpers } from '../../runners/containers/carry-data.ts';
import { createLike } from '../../runners/containers/create.ts';
import { EngineClient, type Inspected } from '../../runners/containers/engine-client.ts';
import { discard, kept, remove, rename, savedImage, start, startInstead } from '../../runners/containers/kept.ts';
import { stop } from '../../runners/containers/stop.ts';
import type { Tools } from '../../servers/tools.ts';

/** A server that can't read its settings or its folder exits within this time. */
const settleMs = 1500;
/** For going back after a failure, which Ctrl-C must not cut short. A server may need long to save. */
const recoveryMs = 300_000;

export const isRunning = (container: Inspected | null): boolean => container?.State.Status === 'running';

/** The name of a replaced container, until it is removed. */
export const nameBefore = (name: string): string => `${name}-before`;

/** Throws if a container that was just started exits, also if its restart policy starts it again. */
export async function assertStaysUp(
  engine: EngineClient,
  id: string,
  name: string,
  signal: AbortSignal,
): Promise<void> {
  const first = await engine.inspect(id);
  const hasExited = (now: Inspected | null): boolean =>
    !isRunning(now) || now?.State.StartedAt !== first?.State.StartedAt;
  if (hasExited(await poll(() => engine.inspect(id), hasExited, settleMs, { signal, everyMs: 100 })))
    throw runErrors.failed({ program: `the start of ${name}`, why: 'its container exited at once' });
}

/** Finds out before anything is stopped whether the engine accepts a container. */
export async function tryCreating(
  engine: EngineClient,
  id: string,
  create: (name: string) => Promise<void>,
): Promise<void> {
  const name = `rediscue-trial-${id.slice(0, 12)}`;
  // A run that was killed may have left one.
  await remove(engine, name);
  try {
    await create(name);
  } finally {
    await remove(engine, name);
  }
}

/** Lets a container run under its name again, in place of a successor that has failed. */
export async function putBack(engine: EngineClient, id: string, name: string, mayRun: boolean): Promise<void> {
  const now = await engine.inspect(name);
  const hasSuccessor = now !== null && now.Id !== id;
  if (hasSuccessor) await stop(engine, now.Id);
  try {
    if (hasSuccessor) await remove(engine, now.Id);
    if (now?.Id !== id) await rename(engine, id, name);
  } finally {
    // Its ports and aliases work under any name.
    if (mayRun) await startInstead(engine, id, hasSuccessor ? now.Id : undefined);
  }
}

export interface Replaced {
  /** The old container, which may be removed already. */
  id: string;
  name: string;
  isPromoted: boolean;
  addsLog?: boolean;
  /** The new container, under whatever name. */
  successor: Inspected | null;
  /** That is a running copy of the old one already. */
  isBack: boolean;
  /** Waits until the server is ready. A failure only counts if its container no longer runs. */
  untilReady: (() => Promise<unknown>) | undefined;
}

/** Brings the old container back. If that fails, the new one runs on. */
export async function swapBack(engine: EngineClient, replaced: Replaced, tools: Tools): Promise<void> {
  const { id, name, isPromoted, addsLog = false, successor, isBack, untilReady } = replaced;
  const old = kept(id, name, tools);
  const isThere = (await engine.inspect(id)) !== null;
  const aside = `${name}-after-${id.slice(0, 12)}`;
  // After an interrupted undo, the new container waits there, and the name may be that of the old one's copy.
  const waiting = await engine.inspect(aside);
  if (isBack && waiting === null) return;
  const now = waiting ?? (successor?.Id === id ? null : successor);
  const hasCopy = waiting !== null && !isThere && (await engine.inspect(name)) !== null;
  let giveDataBack: (signal: AbortSignal) => Promise<void> = async () => undefined;
  try {
    await removeHelpers(engine, id, now?.Id ?? id);
    if (now !== null && waiting === null) await rename(engine, now.Id, aside);
    // A copy that has run may have newer data inside.
    const isCopyUsed = hasCopy && Date.parse((await engine.inspect(name))?.State.StartedAt ?? '') > 0;
    if (hasCopy && !isCopyUsed) await discard(engine, name);
    if (isThere && (await engine.inspect(name))?.Id !== id) await rename(engine, id, name);
    if (!isThere && !isCopyUsed)
      await createLike(engine, name, old, { isPromoted, addsLog, image: await savedImage(engine, id, name) });
    if (now !== null) {
      await stop(engine, now.Id);
      giveDataBack = await putBackOthersData(id, aside, tools);
    }
    if (isRunning(old)) {
      await start(engine, name);
      // Without another container to go back to, there is nothing to wait for.
      if (now !== null && (isRunning(now) || waiting !== null)) await untilRunning(engine, name, untilReady, tools);
    }
  } catch (error) {
    if (now === null) throw error;
    const signal = AbortSignal.timeout(recoveryMs);
    const patient = await EngineClient.open(engine.name, signal);
    const named = await patient.inspect(name);
    const failed = named?.Id === now.Id ? null : named;
    if (failed !== null) await stop(patient, failed.Id);
    await giveDataBack(signal);
    try {
      if (failed !== null)
        await (failed.Id === id ? rename(patient, id, nameBefore(name)) : remove(patient, failed.Id));
      if ((await patient.inspect(aside)) !== null)
        await rename(patient, now.Id, waiting ? name : now.Name.replace(/^\//, ''));
    } finally {
      if (isRunning(now) || waiting !== null) await startInstead(patient, now.Id, failed?.Id);
    }
    throw error;
  }
  if (now !== null) await remove(engine, now.Id);
}

async function untilRunning(
  engine: EngineClient,
  name: string,
  untilReady: Replaced['untilReady'],
  { signal }: Tools,
): Promise<void> {
  await assertStaysUp(engine, name, name, signal);
  await untilReady?.().catch(async (error: unknown) => {
    // One that runs may have taken writes, and the checks after the undo say what is wrong with it.
    if (!signal.aborted && !isRunning(await engine.inspect(name))) throw error;
  });
}
