import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { causesIndex } from './docs/causes-index.ts';
import type { Generated } from './docs/generated.ts';
import { nodePinCopies } from './docs/node-pin.ts';
import { noticeServicesIndex } from './docs/notice-services-index.ts';

/**
 * Writes everything that is generated from the sources; `--check` only compares and fails on a difference,
 * `--only index` only writes the lists of causes and services, which works even if one of their files has an error.
 */
const { values } = parseArgs({ options: { check: { type: 'boolean', default: false }, only: { type: 'string' } } });
const root = join(import.meta.dirname, '..');
/** Folders that only contain generated files. Files that are no longer generated are deleted. */
const ownFolders = [
  'docs/reference',
  'packages/rediscue/src/common/generated',
  'packages/rediscue/src/diagnose/judge/causes/generated',
  'packages/rediscue/src/watch/notices/generated',
  'examples/platform/deploy',
  'examples/platform/docs',
];

async function current(file: string): Promise<string | null> {
  return readFile(join(root, file), 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return null;
    throw error;
  });
}

async function leftovers(made: readonly Generated[]): Promise<string[]> {
  const wanted = new Set(made.map(({ file }) => file));
  const found: string[] = [];
  for (const folder of ownFolders) {
    const entries = await readdir(join(root, folder), { recursive: true, withFileTypes: true }).catch(() => []);
    for (const entry of entries) if (entry.isFile()) found.push(relative(root, join(entry.parentPath, entry.name)));
  }
  // Passwords of people who try the example.
  return found.filter((file) => !wanted.has(file) && !file.includes('/secrets/'));
}

async function write({ file, text }: Generated): Promise<void> {
  await mkdir(dirname(join(root, file)), { recursive: true });
  await writeFile(join(root, file), text);
}

const indexes = [...(await nodePinCopies(root)), ...(await causesIndex(root)), ...(await noticeServicesIndex(root))];
const different: string[] = [];
for (const index of indexes) {
  if ((await current(index.file)) === index.text) continue;
  different.push(index.file);
  // The pages are generated from these indexes, so they are written first.
  if (!values.check) await write(index);
}
if (values.only !== 'index') {
  const { reference } = await import('./docs/reference.ts');
  const { platformExample } = await import('./docs/platform-example.ts');
  const { commandShapes } = await import('./docs/command-shapes.ts');
  const pages = [await commandShapes(), ...(await reference()), ...(await platformExample(root))];
  for (const page of pages) {
    if ((await current(page.file)) === page.text) continue;
    different.push(page.file);
    if (!values.check) await write(page);
  }
  for (const file of await leftovers([...indexes, ...pages])) {
    different.push(file);
    if (!values.check) await rm(join(root, file));
  }
}

if (different.length > 0)
  process.stdout.write(`${different.map((file) => `${values.check ? 'differs' : 'written'}: ${file}`).join('\n')}\n`);
if (values.check && different.length > 0) {
  process.stderr.write('Generated files differ from their sources. Run: node scripts/docs.ts\n');
  process.exitCode = 1;
}
