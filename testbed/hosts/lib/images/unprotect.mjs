// usage: node unprotect.mjs SERVER
// The official images compile their server with protected mode off. This changes that default in a 64-bit ELF program.
import { readFileSync, writeFileSync } from 'node:fs';

const file = process.argv[2];
const program = readFileSync(file);
const word = (at) => Number(program.readBigUInt64LE(at));
const sections = Array.from({ length: program.readUInt16LE(60) }, (_, index) => {
  const at = word(40) + 64 * index;
  return { type: program.readUInt32LE(at + 4), address: word(at + 16), offset: word(at + 24), size: word(at + 32) };
});
const [content, relocations] = [1, 4].map((wanted) => sections.filter(({ type }) => type === wanted));

function offsetOf(pointer) {
  const section = content.find(({ address, size }) => address > 0 && pointer >= address && pointer < address + size);
  return section ? pointer - section.address + section.offset : 0;
}

// A row of the server's table of settings starts with a pointer to its name, and has its default 72 bytes later.
const name = 'protected-mode\0';
const defaults = [];
for (const { offset, size } of relocations)
  for (let at = offset; at < offset + size; at += 24) {
    const text = offsetOf(word(at + 16));
    if (program.toString('latin1', text, text + name.length) === name) defaults.push(offsetOf(word(at)) + 72);
  }
if (defaults.length !== 1 || program.readUInt32LE(defaults[0]) !== 1)
  throw new Error(`Can't find the default of protected-mode in ${file}`);
program.writeUInt32LE(0, defaults[0]);
writeFileSync(file, program);
