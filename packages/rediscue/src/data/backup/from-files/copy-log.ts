import { createReadStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { asScript, element, persistScript, showExpiredFields } from '../../../redis/late-replay.ts';
import { readLog } from '../../../redis/rdb/index.ts';
import { onlyFile } from './cut-log.ts';

/** The bytes between two offsets are replaced. */
interface Edit {
  from: number;
  to: number;
  bytes: () => Buffer;
}

/** Copies a file of an append-only log up to an offset, so that its commands do now what they did when they ran. */
export async function copyLog(file: string, copy: string, end: number, signal: AbortSignal): Promise<void> {
  const edits = file.endsWith('.base.rdb') ? [] : await editsOf(file, signal);
  async function* edited(): AsyncGenerator<Buffer> {
    if (end === 0) return;
    let [offset, done, next] = [0, 0, 0];
    const chunks: AsyncIterable<Buffer> = createReadStream(file, { end: end - 1, signal });
    for await (const chunk of chunks) {
      const pieces: Buffer[] = [];
      for (let edit = edits[next]; edit !== undefined && edit.from < offset + chunk.length; edit = edits[next]) {
        pieces.push(chunk.subarray(done - offset, edit.from - offset), edit.bytes());
        done = edit.to;
        next += 1;
      }
      yield Buffer.concat([...pieces, chunk.subarray(done - offset)]);
      offset += chunk.length;
      done = Math.max(done, offset);
    }
  }
  await writeFile(copy, edited());
}

async function editsOf(file: string, signal: AbortSignal): Promise<Edit[]> {
  const edits: Edit[] = [];
  await readLog(onlyFile(file), {
    onCommand: ({ arguments: parts, offset }) => {
      if (edits.length === 0) edits.push({ from: offset, to: offset, bytes: showExpiredFields });
      if (parts[0]?.toString('latin1').toUpperCase() !== 'HPERSIST') return;
      const [from, count] = [offset + `*${parts.length}\r\n`.length, parts.length - 1];
      edits.push({ from, to: from + element('HPERSIST').length, bytes: () => asScript(persistScript, count) });
    },
    signal,
  });
  return edits;
}
