import { z } from 'zod';
import { quoted } from '../../../common/quoted.ts';
import { EngineClient } from '../../engine-client.ts';
import { runErrors } from '../../errors.ts';
import { defineOperation } from '../../operation.ts';
import type { Tools } from '../../tools.ts';
import { keepData, unsavedInContainer } from '../processes/held.ts';
import { createLike } from './create.ts';
import {
  bringBack,
  discard,
  kept,
  keptImage,
  remove,
  rename,
  saveDescription,
  saveFiles,
  start,
  stop,
} from './kept.ts';

const Words = z.array(z.string());
const Input = z.object({
  engine: z.string(),
  id: z.string(),
  name: z.string(),
  /** The server that has to answer afterwards; null: none. */
  server: z.string().nullable(),
  /** What changes, for the title: `with port 6379 published`. */
  how: z.string(),
  publish: z.array(z.object({ hostAddress: z.string(), hostPort: z.number(), containerPort: z.number() })),
  isOpened: z.boolean(),
  /** For data that is inside the container. */
  volume: z.object({ name: z.string(), folder: z.string() }).nullable(),
  /** Somebody can log in to the server now, so that it saves its data first. */
  canLogIn: z.boolean(),
  /** The program that creates it from its file; null: it is created like the old one. */
  compose: Words.nullable(),
  /** Whether the new server loads an append-only file, as its changed file says; null: like the old one. */
  loadsLog: z.boolean().nullable().default(null),
});
type Input = z.infer<typeof Input>;

const answerMs = 60_000;

/** Creates a container again: with other ports or another command, or from its changed file. */
export const replaceContainer = defineOperation('replace-container', Input, {
  describe: ({ id, name, how, compose, publish, volume }) => ({
    title: `Create the container ${name} again, ${how}`,
    changes: publish.map(({ hostAddress, hostPort, containerPort }) => ({
      what: `port ${containerPort} of ${name}`,
      from: null,
      to: `${hostAddress}:${hostPort}`,
    })),
    effect: 'disruptive',
    saves: `how ${name} was created, and its files as the image ${keptImage(name, id)}. Its volumes stay`,
    undo: `Create ${name} again as it was${volume === null ? '' : `. Newer data stays in the volume ${volume.name}`}`,
    commands: compose === null ? [] : [compose.map(quoted).join(' ')],
    seconds: 10,
  }),
  loses: ({ server, canLogIn }, way) => {
    if (way === 'do')
      return { keys: 'own-copy', gone: server !== null && canLogIn ? 'closed connections' : unsavedInContainer };
    // The old container comes back with its old files.
    return server === null
      ? { keys: 'unknown', gone: 'data that was only inside the new container' }
      : { keys: [{ server, by: 'removing' }] };
  },
  observe: async ({ engine, id }, { signal }) => ({
    is: (await (await EngineClient.open(engine, signal)).inspect(id)) === null ? 'after' : 'before',
  }),
  // The old container is removed last.
  isRepeatable: true,
  save: async ({ engine, id, name }, tools) => {
    await saveDescription(await EngineClient.open(engine, tools.signal), id, name, tools);
    return null;
  },
  do: async (input, tools) => {
    const { engine: named, id, name, server, canLogIn, compose, loadsLog } = input;
    const engine = await EngineClient.open(named, tools.signal);
    const old = await engine.inspect(id);
    if (old !== null) {
      if (server !== null && canLogIn && old.State.Status === 'running')
        await keepData(await tools.server(server), tools, loadsLog);
      if (compose === null) await replace(engine, input, tools);
      else {
        // Compose stops the old container itself. If it can't make a new one, the old one runs on.
        await saveFiles(engine, id, name);
        await runCompose(compose, tools);
      }
    }
    await start(engine, name);
    if (server !== null) await tools.server(server, answerMs);
    return `${name} is created again${server === null ? '' : `, and ${server} answers`}`;
  },
  undo: async ({ engine: named, id, name }, tools) => {
    const engine = await EngineClient.open(named, tools.signal);
    const now = await engine.inspect(name);
    if ((await engine.inspect(id)) === null) {
      if (now !== null) await discard(engine, name);
      await bringBack(engine, id, name, tools);
    } else await putBack(engine, id, name, tools);
    return `${name} is as it was`;
  },
});

/** The old one is removed only when the new one runs. If that fails, the old one runs again. */
async function replace(
  engine: EngineClient,
  { id, name, publish, isOpened, volume, canLogIn }: Input,
  tools: Tools,
): Promise<void> {
  try {
    await stop(engine, id);
    await saveFiles(engine, id, name);
    if ((await engine.inspect(name))?.Id === id) await rename(engine, id, `${name}-before`);
    // An interrupted run may have created a part of it.
    else await discard(engine, name);
    // If nobody can log in, nobody says where the data is.
    const isInside = volume !== null || (!canLogIn && (await hasDataInside(engine, id)));
    const image = isInside ? keptImage(name, id) : null;
    await createLike(engine, name, kept(id, name, tools), { publish, isOpened, volume, image });
    await start(engine, name);
  } catch (error) {
    if (!tools.signal.aborted) await putBack(engine, id, name, tools);
    throw error;
  }
  await remove(engine, id);
}

/** Lets the old container run as before, in place of a new one. */
async function putBack(engine: EngineClient, id: string, name: string, tools: Tools): Promise<void> {
  const now = await engine.inspect(name);
  if (now !== null && now.Id !== id) await discard(engine, name);
  if (now?.Id !== id) await rename(engine, id, name);
  if (kept(id, name, tools).State.Status === 'running') await start(engine, id);
}

/** Redis has saved data in the container, and not in a volume. */
async function hasDataInside(engine: EngineClient, id: string): Promise<boolean> {
  const changes = (await engine.send('GET', `/containers/${id}/changes`)) as { Path: string }[] | null;
  return (changes ?? []).some(({ Path }) => /\.(rdb|aof)$/.test(Path));
}

async function runCompose(argv: readonly string[], tools: Tools): Promise<void> {
  const { status, stderr, stdout } = await tools.program(argv, { timeoutMs: 300_000 });
  if (status === 0) return;
  const why = status === 127 ? "it isn't installed" : (stderr.trim() || stdout.trim()).split('\n').at(-1);
  throw runErrors.failed({ program: argv.slice(0, 2).join(' '), why: (why ?? '').slice(0, 200) });
}
