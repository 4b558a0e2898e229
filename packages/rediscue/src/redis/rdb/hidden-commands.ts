import type { FileHandle } from 'node:fs/promises';
import { replicatedCommands } from '../../common/redis/replicated-commands.ts';
import { type Commands, LengthBeyondEnd } from './aof-commands.ts';
import { CommandReader } from './command-reader.ts';
import type { Damage } from './damage.ts';
import { zerosAtEnd } from './zeros-at-end.ts';

/** The limit of a server's strings: a longer end is more than one torn value. */
const maxTornBytes = 512 * 1024 * 1024;
/** In a log, only EXEC looks like this. */
const misspeltExec = '\r\n*1\r\n$4\r\n';
/** `*4294967295` */
const maxCountBytes = 11;

/**
 * Whether a log that seems to be cut off has finished writes behind its last readable command. A damaged length or a
 * damaged EXEC makes all the rest look like one command or transaction that a crash has torn.
 */
export async function hidesCommands(
  handle: FileHandle,
  size: number,
  { boundary, start }: Commands,
  cut: Damage,
): Promise<boolean> {
  const length = size - boundary - (await zerosAtEnd(handle, boundary, size));
  if (length > maxTornBytes) return true;
  const { buffer: rest } = await handle.read(Buffer.alloc(length), 0, length, boundary);
  // The last command counts too, if its name is whole.
  const searched = Math.max(0, start - boundary, cut instanceof LengthBeyondEnd ? 0 : length - 'EXEC\r\n'.length);
  if (rest.subarray(0, searched).includes(misspeltExec)) return true;
  return cut instanceof LengthBeyondEnd && hasLaterCommands(rest.subarray(cut.valueAt - boundary));
}

/**
 * Whether `value` is a shorter value with writes behind it. Commands inside a value differ from those: no end of a
 * value is before them, they aren't writes, or other text follows them.
 */
function hasLaterCommands(value: Buffer): boolean {
  for (let at = findCommand(value, 0); at !== -1;) {
    const { length, hasWrite, reachesEnd } = readCommands(value.subarray(at));
    const followsValue = at >= 2 && value.toString('latin1', at - 2, at) === '\r\n';
    // More damage may follow them.
    if (followsValue && hasWrite && (reachesEnd || length > value.length / 2)) return true;
    at = findCommand(value, at + Math.max(1, length));
  }
  return false;
}

/** The offset of the next `*3\r\n$`, or -1. */
function findCommand(bytes: Buffer, from: number): number {
  for (let end = bytes.indexOf('\r\n$', from); end !== -1; end = bytes.indexOf('\r\n$', end + 1)) {
    const count = /\*\d+$/.exec(bytes.toString('latin1', Math.max(from, end - maxCountBytes), end));
    if (count !== null) return end - count[0].length;
  }
  return -1;
}

/** The whole commands that `bytes` begin with. They also reach the end if a torn one follows them. */
function readCommands(bytes: Buffer): { length: number; hasWrite: boolean; reachesEnd: boolean } {
  let [length, hasWrite] = [0, false];
  const reader = new CommandReader(({ arguments: [first], end }) => {
    const name = first?.toString('latin1', 0, 64).toUpperCase() ?? '';
    length = end;
    // Commands of modules are named like `JSON.SET`.
    hasWrite ||= replicatedCommands.has(name) || /^\w+\.\w+$/.test(name);
  });
  reader.write(bytes);
  return { length, hasWrite, reachesEnd: reader.damage === null };
}
