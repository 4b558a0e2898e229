import { existsSync } from 'node:fs';
import { copyFile, cp, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { buildClient, clientDist } from './build/client.mjs';
import { buildDashboard } from './build/dashboard.mjs';
import { buildProgram } from './build/program.mjs';
import { packedReadme } from './build/readme.mjs';
import { writeThirdParty } from './build/third-party.mjs';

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

await writeThirdParty(root, results, draft);

// Editors read the schema from the published package, and the agent serves the description of its API. Only programs
// read them, so they need no indentation.
for (const name of ['rediscue.schema.json', 'openapi.json']) {
  const document = JSON.parse(await readFile(join(root, 'docs/reference', name), 'utf8'));
  await writeFile(join(draft, name), `${JSON.stringify(document)}\n`);
}

// Scripts that `render` writes unchanged.
for (const path of await readdir(source('stack/render'), { recursive: true }))
  if (path.endsWith('.sh')) await copyFile(source(`stack/render/${path}`), join(draft, basename(path)));

// What the runtime of a watched app loads.
const isHook = (path) => !/\.ts$|__pycache__/.test(path);
await cp(source('diagnose/sources/watched-app/hooks'), join(draft, 'hooks'), { recursive: true, filter: isHook });

// What starts a bundle, and the shell of `rediscue ssh`.
await cp(source('ssh/far'), join(draft, 'far'), { recursive: true });

await rm(dist, { recursive: true, force: true });
await rename(draft, dist);

// The package's page and its licence are the repository's.
await copyFile(join(root, 'LICENSE'), join(home, 'LICENSE'));
const manifest = JSON.parse(await readFile(join(home, 'package.json'), 'utf8'));
await writeFile(join(home, 'README.md'), packedReadme(await readFile(join(root, 'README.md'), 'utf8'), manifest));

await buildClient();
