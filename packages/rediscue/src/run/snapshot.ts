import { createWriteStream } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { bytes } from '../common/bytes.ts';
import { attach } from '../data/backup/sources/attach.ts';
import { findSources } from '../data/backup/sources/find.ts';
import { isPlanted } from '../diagnose/causes/security/planted-names.ts';
import { runErrors } from './errors.ts';
import type { RunServer } from './server.ts';
import type { Tools } from './tools.ts';

/** Saves all data of one server as an RDB file, as its replicas get it. */
export async function saveSnapshot(server: string, file: string, { target, signal, ...tools }: Tools): Promise<void> {
  const used = Number((await (await tools.server(server)).info()).get('used_memory'));
  const { bavail, bsize } = await statfs(dirname(file));
  if (used > bavail * bsize)
    throw runErrors.notPossible({
      why: `the data of ${server} takes up to ${bytes(used)}, and the disk of this folder has ${bytes(bavail * bsize)}`,
      instead: 'Run it in a folder on a larger disk.',
    });
  const groups = await findSources(target, signal);
  const group = groups.find(({ candidates }) => candidates.some(({ endpoint }) => endpoint.subject === server));
  if (group === undefined) throw runErrors.noServer({ server, target: target.fact.name });
  const candidates = group.candidates.filter(({ endpoint }) => endpoint.subject === server);
  await using _diskless = await withoutPlantedFile(await tools.server(server));
  const { replica } = await attach({ ...group, candidates }, target, signal);
  using _ = replica;
  // The replica uses its buffers again.
  const copies = async function* (chunks: AsyncIterable<Buffer>) {
    for await (const chunk of chunks) yield Buffer.from(chunk);
  };
  await pipeline(replica.snapshot(), copies, createWriteStream(file, { mode: 0o600 }), { signal });
}

/** A server that sends its data by way of its disk would write an intruder's file for us. */
async function withoutPlantedFile(at: RunServer): Promise<AsyncDisposable | null> {
  const { folder, file } = await at.savePlace();
  const isUsual = file === '' || (file.endsWith('.rdb') && !isPlanted(folder, file));
  if (isUsual || (await at.setting('repl-diskless-sync')) !== 'no') return null;
  const set = async (value: string) => void (await at.call('CONFIG', 'SET', 'repl-diskless-sync', value));
  await set('yes');
  return { [Symbol.asyncDispose]: () => set('no') };
}
