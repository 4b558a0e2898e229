import { existsSync } from 'node:fs';
import { copyFile, cp, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { buildClient, clientDist } from './build/client.mjs';
import { buildDashboard } from './build/dashboard.mjs';
import { buildProgram } from './build/program.mjs';

// Builds both published packages. Node.js runs them without any dependency.
const root = join(import.meta.dirname, '..');
const home = join(root, 'packages/rediscue');
const source = (path) => join(home, 'src', path);
const dist = join(home, 'dist');
// npm runs this twice when it installs from git, and after each `npm install` in a checkout.
const isBuilt = [dist, clientDist].every((folder) => existsSync(folder));
if (process.argv.includes('--if-missing') && (isBuilt || process.env.REDISCUE_BUILD === 'later')) process.exit(0);
/** Replaces `dist` when all parts are built. */
const draft = join(home, `dist.${process.pid}`);

await mkdir(draft);
const builds = await Promise.allSettled([buildDashboard(root, join(draft, 'dashboard')), buildProgram(root, draft)]);
const failed = builds.find(({ status }) => status === 'rejected');
if (failed !== undefined) {
  await rm(draft, { recursive: true, force: true });
  // esbuild has already printed its own errors.
  if (failed.reason.errors === undefined) console.error(failed.reason);
  process.exit(1);
}
const results = builds.map(({ value }) => value);

/** Who has the copyright of packages whose licence is only in their repository. MIT texts differ in nothing else. */
const holders = { '@redis/client': '2022-2023, Redis, inc.' };

/** The licences of all bundled packages. */
const packages = new Set(
  results
    .flatMap(({ metafile }) => Object.keys(metafile.inputs))
    .flatMap((file) => /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(file)?.[1] ?? []),
);
const licences = await Promise.all(
  [...packages].toSorted().map(async (from) => {
    const { name, version, license } = JSON.parse(await readFile(join(root, from, 'package.json'), 'utf8'));
    return `${name} ${version}\n\n${(await licenceOf(join(root, from), license)).trim()}\n`;
  }),
);
/** The name of the licence file varies. */
async function licenceOf(folder, license) {
  const name = (await readdir(folder)).find((each) => /^licen[cs]e/i.test(each));
  // Some packages have no licence file. Ours has the same text.
  if (name === undefined && license === 'Apache-2.0') return readFile(join(root, 'LICENSE'), 'utf8');
  const holder = holders[`${basename(dirname(folder))}/${basename(folder)}`];
  if (name === undefined && license === 'MIT' && holder !== undefined) {
    const text = await readFile(join(root, 'node_modules/zod/LICENSE'), 'utf8');
    return text.replace(/^Copyright .*$/m, `Copyright (c) ${holder}`);
  }
  if (name === undefined) throw new Error(`${folder}: no licence was found`);
  return readFile(join(folder, name), 'utf8');
}
await writeFile(join(draft, 'third-party-licences.txt'), licences.join(`\n${'-'.repeat(80)}\n\n`));

// For editors, which read it from the published package.
await copyFile(join(root, 'docs/reference/rediscue.schema.json'), join(draft, 'rediscue.schema.json'));
// For the agent, which serves it.
await copyFile(join(root, 'docs/reference/openapi.json'), join(draft, 'openapi.json'));

const webAssembly = 'node-sqlite3-wasm.wasm';
await copyFile(join(root, 'node_modules/node-sqlite3-wasm/dist', webAssembly), join(draft, webAssembly));

// Scripts that `render` writes unchanged.
for (const path of await readdir(source('stack/render'), { recursive: true }))
  if (path.endsWith('.sh')) await copyFile(source(`stack/render/${path}`), join(draft, basename(path)));

// What the runtime of a watched app loads.
const isHook = (path) => !/\.ts$|__pycache__/.test(path);
await cp(source('diagnose/app/hooks'), join(draft, 'hooks'), { recursive: true, filter: isHook });

await rm(dist, { recursive: true, force: true });
await rename(draft, dist);

// The package's page and its licence are the repository's.
for (const file of ['LICENSE', 'README.md'])
  await copyFile(join(root, file), join(dirname(dist), file)).catch((error) => {
    if (error.code !== 'ENOENT') throw error;
  });

await buildClient();
