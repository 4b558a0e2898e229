import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nodeVersion } from '../../packages/rediscue/src/ssh/official-node.ts';
import type { Generated } from './generated.ts';

const image = /(?<=\bnode:)\d[\d.]*/g;
/** The files that repeat the pin. */
const copies = ['Dockerfile', 'examples/platform/Dockerfile'];

/** Those files, with the pinned version. */
export async function nodePinCopies(root: string): Promise<Generated[]> {
  return Promise.all(
    copies.map(async (file) => {
      const text = await readFile(join(root, file), 'utf8');
      if (text.search(image) < 0) throw new Error(`${file} no longer names a version of Node.js.`);
      return { file, text: text.replace(image, nodeVersion) };
    }),
  );
}
