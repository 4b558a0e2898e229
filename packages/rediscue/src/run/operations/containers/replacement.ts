import { z } from 'zod';
import { Carried } from '../../runners/containers/carry-data.ts';
import { EngineClient, type Inspected } from '../../runners/containers/engine-client.ts';
import { kept, keptImage } from '../../runners/containers/kept.ts';
import type { Tools } from '../../servers/tools.ts';
import { isRunning, swapBack } from './swap.ts';

// The input of `replace-container`, and the way back to the old container, with or without Compose.

const Words = z.array(z.string());
export const Input = z.object({
  engine: z.string(),
  id: z.string(),
  name: z.string(),
  /** The server that has to answer afterwards; null: none. */
  server: z.string().nullable(),
  /** What changes, for the title: `with port 6379 published`. */
  how: z.string(),
  publish: z.array(z.object({ hostAddress: z.string(), hostPort: z.number(), containerPort: z.number() })),
  isOpened: z.boolean(),
  /** It loses `--replicaof`. An undo leaves it so, because a replica would lose its keys. */
  isPromoted: z.literal(true).exactOptional(),
  /** It gets `--appendonly yes`. An undo leaves it so, because the old command would start without the keys. */
  addsLog: z.literal(true).exactOptional(),
  /** In place of its own, for a container that no file declares. */
  image: z.string().exactOptional(),
  /** For data that is on no named volume. */
  volume: z.object({ name: z.string(), folder: z.string() }).nullable(),
  /** Somebody can log in to the server now, so that it saves its data first. */
  canLogIn: z.boolean(),
  /** Without `server`: the address by which Sentinels may know it. */
  restarts: z.string().exactOptional(),
  /** The program that creates it from its file; null: it is created like the old one. */
  compose: Words.nullable(),
  /** Whether the new server loads an append-only file, as its changed file says; null: like the old one. */
  loadsLog: z.boolean().nullable().default(null),
  /** The data that the new container gets, if its own mounts don't have it. */
  carried: Carried.exactOptional(),
  /** What the guard compares with the running server. */
  next: z
    .object({
      file: z.string().nullable(),
      settings: z.array(z.object({ name: z.string(), from: z.string(), to: z.string() })),
      startedAt: z.string(),
      mayDelete: z.boolean(),
      mayLockOut: z.boolean(),
      /** Further names for `PlannedStart`. */
      changes: Words.exactOptional(),
      kept: Words.exactOptional(),
      /** It is a primary, and starts as a replica of this server. */
      demotedTo: z.string().exactOptional(),
    })
    .exactOptional(),
});
export type Input = z.infer<typeof Input>;

/** `note`: what became of its data. `warning`: the old server may not have saved. */
export type Replaced = { note: string | null; warning: string | null };

export const answerMs = 60_000;

/** False if the old container was there already. */
export async function goBack(input: Input, tools: Tools, untilReady?: () => Promise<unknown>): Promise<boolean> {
  const { engine: named, id, name, isPromoted = false, addsLog = false, compose } = input;
  const engine = await EngineClient.open(named, tools.signal);
  const successor = await successorOf(engine, kept(id, name, tools), name);
  // It was put back after a failure, and may have newer data inside than its image.
  const isBack = compose !== null && isPutBack(successor, input) && isRunning(successor);
  await swapBack(engine, { id, name, isPromoted, addsLog, successor, isBack, untilReady }, tools);
  return !isBack && successor?.Id !== id;
}

/** Goes back after a failure, also after Ctrl-C. */
export async function recover(input: Input, tools: Tools): Promise<void> {
  tools.progress(`Putting the old ${input.name} back`);
  await goBack(input, { ...tools, signal: AbortSignal.timeout(answerMs) });
}

/** Compose never creates a container from the files of the old one. */
export const isPutBack = (now: Inspected | null, { id, name }: Pick<Input, 'id' | 'name'>): boolean =>
  now?.Config.Image.endsWith(keptImage(name, id)) === true;

/** With a tmpfs, it would start empty. The copy of its memory waits for a resume. */
export const mayRunAgain = (old: Inspected, { carried }: Input): boolean =>
  old.State.Status === 'running' && !carried?.isInMemory;

/** The compose file may give the service's container another name now. */
export async function successorOf(
  engine: EngineClient,
  { Config }: Inspected,
  name: string,
): Promise<Inspected | null> {
  const named = await engine.inspect(name);
  const label = Object.entries(Config.Labels ?? {})
    .filter(([key]) => /^com\.docker\.compose\.(project|service|oneoff|container-number)$/.test(key))
    .map(([key, value]) => `${key}=${value}`);
  if (named !== null || label.length < 2) return named;
  const filters = encodeURIComponent(JSON.stringify({ label }));
  const [found] = (await engine.send('GET', `/containers/json?all=1&filters=${filters}`)) as { Id: string }[];
  return found === undefined ? null : engine.inspect(found.Id);
}
