import { open, readdir, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ScratchServer } from '../../redis/scratch-server.ts';
import { stackErrors } from '../errors.ts';
import { persistenceOf } from '../held/on-disk.ts';
import { layout } from '../layout.ts';
import type { Stack } from '../stack.ts';
import { writtenDirectives } from './directives.ts';

/** A snapshot begins with its format: `REDIS0012`, `VALKEY080`. */
const headerBytes = 9;
const isHeader = (text: string): boolean => /^(REDIS\d{4}|VALKEY\d{3})$/.test(text);

/**
 * Refuses a new server program that cannot read the stack's data: its servers would crash again and again. Starts the
 * program with an empty snapshot of each format to find out. Throws `stack/cannot-read`.
 */
export async function refuseUnreadable(
  folder: string,
  stack: Stack,
  existing: Stack | null,
  signal: AbortSignal,
): Promise<void> {
  if (existing === null || existing.server === stack.server) return;
  const formats = new Set([...(await formatsOf(folder, existing)), await writtenBy(existing.server, signal)]);
  for (const format of formats)
    if (isHeader(format) && !(await reads(stack.server, format, signal)))
      throw stackErrors.cannotRead({ program: stack.server, before: existing.server, format });
}

async function formatsOf(folder: string, { nodes }: Stack): Promise<string[]> {
  const found = nodes.map(async (node) => {
    const files = layout(folder).member(node);
    const { logFolder, snapshot } = await persistenceOf(files);
    const parts = (await readdir(logFolder).catch(() => [])).filter((name) => name.endsWith('.rdb'));
    return Promise.all([snapshot, ...parts.map((name) => join(logFolder, name))].map(headerOf));
  });
  return (await Promise.all(found)).flat();
}

/** Replicas that run the new program copy from a primary that runs the old one. Empty when that program is gone. */
async function writtenBy(program: string, signal: AbortSignal): Promise<string> {
  await using server = await ScratchServer.prepare(program, tmpdir(), signal);
  if (!(await server.start(writtenDirectives([['save', '']])))) return '';
  await server.call(['SAVE']);
  return await headerOf(join(server.folder, 'dump.rdb'));
}

async function headerOf(file: string): Promise<string> {
  try {
    await using handle = await open(file);
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(headerBytes), 0, headerBytes, 0);
    return buffer.toString('latin1', 0, bytesRead);
  } catch {
    // There is no snapshot, or the server is just replacing it.
    return '';
  }
}

async function reads(program: string, format: string, signal: AbortSignal): Promise<boolean> {
  await using server = await ScratchServer.prepare(program, tmpdir(), signal);
  // The end mark, and zeros in place of a checksum.
  await writeFile(
    join(server.folder, 'dump.rdb'),
    Buffer.concat([Buffer.from(format), Buffer.from([0xff]), Buffer.alloc(8)]),
  );
  if (await server.start(writtenDirectives([['save', '']]))) return true;
  // `up` reports any other reason when it starts the server.
  return !/RDB format version|Wrong signature/i.test(await server.output());
}
