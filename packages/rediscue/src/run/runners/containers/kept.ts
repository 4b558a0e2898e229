import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeWhole } from '../../../common/files/whole-file.ts';
import { runErrors } from '../../contract/errors.ts';
import type { Tools } from '../../servers/tools.ts';
import { createLike } from './create.ts';
import type { EngineClient, Inspected } from './engine-client.ts';
import { stop } from './stop.ts';

/** Its description has the environment, and so its passwords: it stays in the run's own folder. */
const fileOf = (id: string, { folder }: Tools): string => join(folder, `container-${id.slice(0, 12)}.json`);

const repositoryOf = (name: string): string => `${name.toLowerCase().replace(/^[^a-z0-9]+/, '')}-left-over`;
const tagOf = (id: string): string => `of-${id.slice(0, 12)}`;

/** The image with the files of a container that is removed. A later container may have the same name. */
export const keptImage = (name: string, id: string): string => `${repositoryOf(name)}:${tagOf(id)}`;

/** The same for an undo: up to 0.2.0, it had no tag. */
export async function savedImage(engine: EngineClient, id: string, name: string): Promise<string> {
  const image = keptImage(name, id);
  return (await engine.send('GET', `/images/${image}/json`, undefined, [404])) === null ? repositoryOf(name) : image;
}

/** Saves how a container was created, and whether it runs. */
export async function saveDescription(engine: EngineClient, id: string, name: string, tools: Tools): Promise<void> {
  const old = await engine.inspect(id);
  if (old === null) throw runErrors.notPossible({ why: `there is no container ${name} any more`, instead: null });
  if (old.HostConfig.AutoRemove === true)
    throw runErrors.notPossible({
      why: `${name} was started with --rm: once it stops, the engine deletes it, with its data`,
      instead: null,
    });
  await writeWhole(fileOf(id, tools), JSON.stringify(old));
}

/** Saves the files of a stopped container that belong to no volume. */
export const saveFiles = (engine: EngineClient, id: string, name: string): Promise<unknown> =>
  engine.saveAsImage(id, repositoryOf(name), tagOf(id));

/** The description that was saved. */
export function kept(id: string, name: string, tools: Tools): Inspected {
  const file = fileOf(id, tools);
  if (!existsSync(file)) throw runErrors.notPossible({ why: `how ${name} was created is not known`, instead: null });
  return JSON.parse(readFileSync(file, 'utf8')) as Inspected;
}

export const start = (engine: EngineClient, container: string): Promise<unknown> =>
  engine.send('POST', `/containers/${encodeURIComponent(container)}/start`, undefined, [304]);

/** Starts a container in place of another. Two servers must not share the data, so it throws if the other may run. */
export async function startInstead(engine: EngineClient, container: string, other: string | undefined): Promise<void> {
  if (other !== undefined) await stop(engine, other);
  await start(engine, container);
}

/** Its volumes stay. */
export const remove = (engine: EngineClient, container: string): Promise<unknown> =>
  engine.send('DELETE', `/containers/${encodeURIComponent(container)}`, undefined, [404]);

/** Stops a container and removes it. */
export async function discard(engine: EngineClient, container: string): Promise<void> {
  await stop(engine, container);
  await remove(engine, container);
}

export const rename = (engine: EngineClient, container: string, name: string): Promise<unknown> =>
  engine.send('POST', `/containers/${encodeURIComponent(container)}/rename?name=${encodeURIComponent(name)}`);

/** Creates a removed container again, with its files. */
export async function bringBack(engine: EngineClient, id: string, name: string, tools: Tools): Promise<void> {
  const old = kept(id, name, tools);
  await createLike(engine, name, old, { image: await savedImage(engine, id, name) });
  if (old.State.Status === 'running') await start(engine, name);
}
