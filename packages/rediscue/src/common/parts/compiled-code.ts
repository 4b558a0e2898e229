import type { Script } from 'node:vm';

const fs = process.getBuiltinModule('node:fs');
const { dirname } = process.getBuiltinModule('node:path');
const vm = process.getBuiltinModule('node:vm');

/** Commands use different functions of a part. This share of all runs adds its own to those that are kept. */
const addingShare = 1 / 16;

/** What is done when the process exits, which is when most has been compiled. */
const atExit: (() => void)[] = [];

/** Where compiled code is kept. `version` is a checksum that changes whenever the source does. */
export interface CodeCache {
  file: string;
  version: number;
}

/**
 * Compiles a script with the help of earlier processes. The cache of Node.js holds only the top level of a file,
 * because it is written before the code runs. This one also holds the functions that were called, which halves the
 * processor time of a short command.
 */
export function compile(filename: string, text: string, cache: CodeCache | null): Script {
  if (cache === null) return new vm.Script(text, { filename });
  const { file, version } = cache;
  const cachedData = read(file, version);
  const script = new vm.Script(text, { filename, cachedData });
  const knownBytes = script.cachedDataRejected ? 0 : (cachedData?.length ?? 0);
  if (knownBytes === 0 || Math.random() < addingShare) {
    if (atExit.length === 0) process.once('exit', keepCompiledCode);
    atExit.push(() => {
      const code = script.createCachedData();
      // In a long run, V8 forgets functions that it hasn't called for a while.
      if (code.length > knownBytes) write(file, version, code);
    });
  }
  return script;
}

export function keepCompiledCode(): void {
  process.off('exit', keepCompiledCode);
  for (const keep of atExit.splice(0)) keep();
}

export const checksum = (data: string | Buffer, start = 0): number =>
  process.getBuiltinModule('node:zlib').crc32(data, start);

/**
 * A file begins with one checksum of the source and the code: V8 checks neither, and would crash on damaged code. It
 * wants the code at a multiple of 8 bytes.
 */
const headerBytes = 8;

function read(file: string, version: number): Buffer | undefined {
  let descriptor: number | undefined;
  try {
    descriptor = fs.openSync(file, 'r');
    // With `sudo`, the folder may be that of another user, who could plant code in it.
    if (process.geteuid !== undefined && fs.fstatSync(descriptor).uid !== process.geteuid()) return undefined;
    const content = fs.readFileSync(descriptor);
    const code = content.subarray(headerBytes);
    return content.readUInt32LE(0) === checksum(code, version) ? code : undefined;
  } catch {
    return undefined;
  } finally {
    if (descriptor !== undefined) fs.closeSync(descriptor);
  }
}

function write(file: string, version: number, code: Buffer): void {
  const header = Buffer.alloc(headerBytes);
  header.writeUInt32LE(checksum(code, version));
  const draft = `${file}.${process.pid}.${Math.random().toString(36).slice(2)}`;
  try {
    try {
      fs.mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
      fs.writeFileSync(draft, Buffer.concat([header, code]), { flag: 'wx', mode: 0o600 });
      fs.renameSync(draft, file);
    } finally {
      fs.rmSync(draft, { force: true });
    }
  } catch {
    // The disk is full or read-only. The next start is then slower, and nothing else.
  }
}
