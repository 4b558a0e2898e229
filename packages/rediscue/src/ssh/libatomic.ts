// Node.js needs libatomic on Linux. Minimal servers lack it, and only root can install it, so it goes beside `node`.

import { readFile } from 'node:fs/promises';

export const libatomicName = 'libatomic.so.1';

/** The one that this process has loaded. Null if it runs without. */
export async function readOwnLibatomic(): Promise<Buffer | null> {
  const { sharedObjects } = process.report.getReport() as { sharedObjects: string[] };
  const file = sharedObjects.find((each) => each.includes(`/${libatomicName}`));
  return file === undefined ? null : readFile(file);
}

/** Source: the ELF specification, and elf.h. */
const [elf64LittleEndian, dynamicSection, debugTag, runPathTag] = ['7f454c460201', 6, 21n, 29n];
/** A symbol that only profilers define. Every program of glibc names it, and runs without it. */
const spareName = '__gmon_start__\0';

/**
 * A copy of the program that also finds libraries in its own folder, as after `patchelf --set-rpath '$ORIGIN'`.
 * LD_LIBRARY_PATH would reach the user's apps, and get lost in units and with sudo. Any other file stays as it is.
 */
export function addOwnFolderToPath(program: Buffer): Buffer {
  if (program.toString('hex', 0, 6) !== elf64LittleEndian) return program;
  const readNumber = (at: number) => Number(program.readBigUInt64LE(at));
  const sections = Array.from({ length: program.readUInt16LE(0x3c) }, (_, index) => {
    const at = readNumber(0x28) + index * 64;
    const [start, link] = [readNumber(at + 24), program.readUInt32LE(at + 40)];
    return { type: program.readUInt32LE(at + 4), start, end: start + readNumber(at + 32), link };
  });
  const dynamic = sections.find(({ type }) => type === dynamicSection);
  const names = dynamic && sections[dynamic.link];
  if (dynamic === undefined || names === undefined) return program;
  const entries = Array.from({ length: (dynamic.end - dynamic.start) / 16 }, (_, index) => dynamic.start + index * 16);
  // Only debuggers read that entry.
  const entry = entries.find((at) => program.readBigUInt64LE(at) === debugTag);
  const name = program.subarray(names.start, names.end).indexOf(spareName);
  if (entry === undefined || name < 0) return program;
  const changed = Buffer.from(program);
  changed.write('$ORIGIN\0', names.start + name);
  changed.writeBigUInt64LE(runPathTag, entry);
  changed.writeBigUInt64LE(BigInt(name), entry + 8);
  return changed;
}
