import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Generated } from './generated.ts';

const image = /(?<=\bnode:)\d[\d.]*/g;
/** The files that repeat the pin, and where each has it. */
const copies: Readonly<Record<string, RegExp>> = {
  Dockerfile: image,
  'examples/platform/Dockerfile': image,
  'packages/rediscue/src/ssh/official-node.ts': /(?<=nodeVersion = ')[\d.]+/g,
};

/** The version of Node.js that we run on and ship. It is set in one place, the root's `package.json`. */
export async function pinnedVersion(root: string): Promise<string> {
  return JSON.parse(await readFile(join(root, 'package.json'), 'utf8')).devDependencies.node;
}

/** Those files, with the pinned version. */
export async function nodePinCopies(root: string): Promise<Generated[]> {
  const version = await pinnedVersion(root);
  return Promise.all(
    Object.entries(copies).map(async ([file, place]) => {
      const text = await readFile(join(root, file), 'utf8');
      if (text.search(place) < 0) throw new Error(`${file} no longer names a version of Node.js.`);
      return { file, text: text.replace(place, version) };
    }),
  );
}
