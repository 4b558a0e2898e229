import { existsSync } from 'node:fs';
import { copyFile, cp, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { builtinModules, createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { buildClient, clientDist } from './build/client.mjs';
import { buildDashboard } from './build/dashboard.mjs';
import { splitPart } from './build/part.mjs';

/**
 * Builds the published program, which Node.js runs without any dependency. It has several parts, each a bundle, so that
 * a command only loads what it needs. `rediscue.mjs` is the command line. Loading code takes time even if it never runs:
 * as a single file, `--version` took 1.7 times as long as Node.js itself.
 */
const root = join(import.meta.dirname, '..');
const home = join(root, 'packages/rediscue');
const source = (path) => join(home, 'src', path);
const dist = join(home, 'dist');
// npm runs this twice when it installs from git, and after each `npm install` in a checkout.
const isBuilt = [dist, clientDist].every((folder) => existsSync(folder));
if (process.argv.includes('--if-missing') && (isBuilt || process.env.REDISCUE_BUILD === 'later')) process.exit(0);
/** Replaces `dist` when all parts are built. */
const draft = join(home, `dist.${process.pid}`);

/** Each of these files becomes a part when it is imported dynamically, or started as a process or thread. */
const parts = {
  rediscue: source('cli/start.ts'),
  age: source('data/backup/encryption/age.ts'),
  diagnose: source('cli/commands/diagnose/run.ts'),
  'diagnose-project': source('run/diagnose/diagnose-project.ts'),
  top: source('cli/commands/top/run.ts'),
  audit: source('cli/commands/audit/run.ts'),
  archive: source('cli/commands/archive/run.ts'),
  backup: source('cli/commands/backup/run.ts'),
  'backup-create': source('cli/commands/backup/run-create.ts'),
  'backup-restore': source('cli/commands/backup/restore/run.ts'),
  'manifest-schema': source('data/backup/manifest-schema.ts'),
  init: source('cli/commands/init/run.ts'),
  render: source('cli/commands/render/run.ts'),
  backups: source('run/diagnose/backups.ts'),
  'bucket-store': source('data/backup/stores/s3/index.ts'),
  config: source('config/read.ts'),
  'cloud-facts': source('diagnose/cloud/facts/index.ts'),
  'aws-credentials': source('common/aws/credentials.ts'),
  cloud: source('diagnose/cloud/index.ts'),
  'cloud-google': source('diagnose/cloud/google/index.ts'),
  'cloud-aws': source('diagnose/cloud/aws/index.ts'),
  'cloud-azure': source('diagnose/cloud/azure/index.ts'),
  'cloud-tokens': source('diagnose/tokens/from-provider.ts'),
  'cloud-railway': source('diagnose/cloud/railway/index.ts'),
  'cloud-upstash': source('diagnose/cloud/upstash/index.ts'),
  'cloud-redis-cloud': source('diagnose/cloud/redis-cloud/index.ts'),
  project: source('diagnose/project.ts'),
  'reader-cloud-run': source('diagnose/files/cloud-run/index.ts'),
  'reader-clojure': source('diagnose/files/clojure/index.ts'),
  'reader-dotnet': source('diagnose/files/dotnet/index.ts'),
  'reader-elixir': source('diagnose/files/elixir/index.ts'),
  'reader-fly': source('diagnose/files/fly/index.ts'),
  'reader-golang': source('diagnose/files/golang/index.ts'),
  'reader-ini': source('diagnose/files/ini/index.ts'),
  'reader-json': source('diagnose/files/json/index.ts'),
  'reader-toml': source('diagnose/files/toml/index.ts'),
  'reader-java': source('diagnose/files/java/index.ts'),
  'reader-javascript': source('diagnose/files/javascript/index.ts'),
  'reader-php': source('diagnose/files/php/index.ts'),
  'reader-python': source('diagnose/files/python/index.ts'),
  'reader-ruby': source('diagnose/files/ruby/index.ts'),
  'reader-rust': source('diagnose/files/rust/index.ts'),
  'reader-terraform': source('diagnose/files/terraform/index.ts'),
  'readers-yaml': source('diagnose/files/project/yaml-readers.ts'),
  kubernetes: source('diagnose/probes/kubernetes/index.ts'),
  'with-context': source('cli/with-context.ts'),
  machine: source('diagnose/probes/machine.ts'),
  mcp: source('cli/commands/mcp/run.ts'),
  'mcp-approve': source('cli/commands/mcp/run-approve.ts'),
  'from-container': source('diagnose/probes/from-container/inside.ts'),
  stack: source('cli/stack/index.ts'),
  failover: source('cli/stack/failover.ts'),
  'newest-backup': source('data/backup/newest-of-stack.ts'),
  run: source('cli/run/index.ts'),
  'run-commands': source('run/commands/index.ts'),
  guard: source('run/commands/confirm/guard.ts'),
  'fix-plan': source('run/fix/plan.ts'),
  fix: source('cli/fix/index.ts'),
  pause: source('cli/commands/pause/run.ts'),
  silence: source('cli/commands/silence/run.ts'),
  app: source('verify/drills/apps/main.ts'),
  drills: source('cli/drills/index.ts'),
  'drill-rotation': source('cli/drills/rotation.ts'),
  'network-guard': source('verify/drills/network/guard.ts'),
  supervisor: source('stack/supervisor/main.ts'),
  proxy: source('stack/proxy/main.ts'),
  certificates: source('stack/certificates/issue.ts'),
  'watched-app': source('diagnose/watched-app.ts'),
  'app-in-container': source('diagnose/app-in-container.ts'),
  'watched-copy': source('diagnose/watched-copy.ts'),
  'copy-guard': source('diagnose/app/container/guard.ts'),
  verdict: source('diagnose/verdict.ts'),
  verify: source('cli/commands/verify/run.ts'),
  keys: source('cli/commands/keys/run-keys.ts'),
  'keys-idle-reader': source('data/keys/live/idle-reader.ts'),
  'keys-change': source('cli/commands/keys/run.ts'),
  explain: source('cli/commands/explain/run.ts'),
  'explain-text': source('cli/commands/explain/run-text.ts'),
  'answer-unattended': source('cli/answer-unattended.ts'),
  session: source('cli/session.ts'),
  'find-targets': source('run/diagnose/find-targets.ts'),
  watch: source('cli/commands/watch/run.ts'),
  'watch-notify': source('cli/commands/watch/run-notify.ts'),
  'watch-open': source('cli/commands/watch/run-open.ts'),
  'watch-test-alert': source('cli/commands/watch/run-test-alert.ts'),
  'incidents-procedure': source('cli/commands/incidents/run-procedure.ts'),
  incidents: source('cli/commands/incidents/run.ts'),
  'incident-reports': source('cli/commands/incidents/run-report.ts'),
  'incident-export': source('cli/commands/incidents/run-export.ts'),
  'logs-search': source('cli/commands/logs/run-search.ts'),
  procedure: source('watch/procedure/index.ts'),
  mail: source('watch/notices/mail.ts'),
  called: source('cli/called.ts'),
  scheduled: source('cli/scheduled.ts'),
  'facts-schema': source('facts/index.ts'),
  store: source('watch/store/index.ts'),
  'store-thread': source('watch/store/thread.ts'),
  'sqlite-older-node': source('watch/store/sqlite/older-node.ts'),
  'zstd-older-node': source('common/zstd/older-node.ts'),
  zod: fileURLToPath(import.meta.resolve('zod')),
};

/** Dynamic imports of another part stay imports, and those of zod: a diagnosis would keep three copies in memory. */
const betweenParts = {
  name: 'imports between parts',
  setup(bundle) {
    bundle.onResolve({ filter: /^zod(\/v4)?$/ }, () => ({ path: './zod.mjs', external: true, sideEffects: false }));
    bundle.onResolve({ filter: /\.ts$/ }, ({ path, resolveDir, kind }) => {
      if (kind !== 'dynamic-import') return null;
      const [part] = Object.entries(parts).find(([, file]) => file === join(resolveDir, path)) ?? [];
      return part === undefined ? null : { path: `./${part}.mjs`, external: true };
    });
  },
};

/**
 * Loads built-in modules when one of their functions is first used. As imports, each command would load TLS and DNS.
 * This even helps with modules that Node.js itself has loaded: importing `node:util` took a tenth of the time of
 * `--help`.
 */
const lazyBuiltins = {
  name: 'lazy built-in modules',
  setup(bundle) {
    // Packages may import them without `node:`.
    const names = new RegExp(`^(node:)?(${builtinModules.join('|')})$`);
    bundle.onResolve({ filter: names }, ({ path }) => ({
      path: path.startsWith('node:') ? path : `node:${path}`,
      namespace: 'builtin',
    }));
    bundle.onLoad({ filter: /.*/, namespace: 'builtin' }, async ({ path }) => {
      const module = `process.getBuiltinModule(${JSON.stringify(path)})`;
      const { default: whole, ...named } = await import(path);
      if (typeof whole !== 'object') return { contents: `module.exports = ${module};` };
      return {
        contents: `let loaded;\nconst load = () => (loaded ??= ${module});\nmodule.exports = {\n${Object.keys(named)
          .map((name) => `  get ${name}() { return load().${name}; },`)
          .join('\n')}\n};`,
      };
    });
  },
};

/** A diagnosis need not build the examples of causes: they are for tests and the manual. */
const withoutExamples = {
  name: 'causes without examples',
  setup(bundle) {
    bundle.onLoad({ filter: /\/src\/diagnose\/causes\/[a-z]+\/[a-z0-9-]+\.ts$/ }, async ({ path }) => {
      const text = await readFile(path, 'utf8');
      // Others are functions that make causes.
      if (!/^export default define\w*Cause\(/m.test(text)) return null;
      const examples = propertiesIn(text).filter(({ name }) => name === 'examples' || name === 'fileExamples');
      if (examples.length === 0) throw new Error(`${path}: the cause has no examples`);
      const contents = examples.reduceRight(
        (rest, { name, from, to }) => `${rest.slice(0, from)}${name}: { bad: [], good: [] }${rest.slice(to)}`,
        text,
      );
      return { contents, loader: 'ts' };
    });
  },
};

// The parser that the package itself uses.
const { parser } = createRequire(join(home, 'package.json'))('@lezer/javascript');
const typescript = parser.configure({ dialect: 'ts' });

/** The properties of the object that is passed to `defineCause`, or to a function of a similar name. */
function propertiesIn(text) {
  const properties = [];
  typescript.parse(text).iterate({
    enter({ name, from, to, node }) {
      if (name !== 'Property') return true;
      const isOwn = / define\w*Cause\($/.test(text.slice(0, node.parent.from));
      const key = node.getChild('PropertyDefinition');
      if (isOwn && key !== null) properties.push({ name: text.slice(key.from, key.to), from, to });
      return !isOwn;
    },
  });
  return properties;
}

/** Zod has messages in forty languages. Only the English ones are shown. */
const englishOnly = {
  name: 'one language of zod',
  setup(bundle) {
    bundle.onResolve({ filter: /\/locales\/index\.js$/ }, ({ importer, resolveDir }) =>
      importer.includes('/zod/') ? { path: join(resolveDir, '../locales/en.js') } : null,
    );
  },
};

/** The client of S3 brings what finds credentials, and is always given some: see `common/aws/credentials.ts`. */
const credentialsOnce = {
  name: 'credentials of AWS in one part',
  setup(bundle) {
    bundle.onResolve({ filter: /^@aws-sdk\/credential-provider-node$/ }, ({ importer, path }) =>
      importer.includes('/client-s3/') ? { path, namespace: 'unused' } : null,
    );
    bundle.onLoad({ filter: /.*/, namespace: 'unused' }, () => ({ contents: 'export const defaultProvider = null;' }));
  },
};

/** The parts share a build, which reads and parses each file once, instead of once for each part. */
const bundled = (names, plugins = []) =>
  build({
    entryPoints: names.map((part) => ({ in: parts[part], out: part })),
    outdir: draft,
    outExtension: { '.js': '.mjs' },
    plugins: [betweenParts, lazyBuiltins, englishOnly, credentialsOnce, ...plugins],
    absWorkingDir: root,
    bundle: true,
    format: 'esm',
    platform: 'node',
    // Some packages have another version that loads its own files by name, which cannot be bundled.
    mainFields: ['module', 'main'],
    target: 'node20.16',
    // A package finds its WebAssembly file beside its own code.
    define: { __dirname: 'import.meta.dirname' },
    // Each process keeps the text of its code in memory. Names stay and lines are short, so that stack traces of users
    // are readable.
    minifySyntax: true,
    minifyWhitespace: true,
    lineLimit: 120,
    legalComments: 'none',
    metafile: true,
    logLevel: 'warning',
  });

const builds = await Promise.allSettled([
  buildDashboard(root, join(draft, 'dashboard')),
  bundled(Object.keys(parts).filter((part) => part !== 'verdict')),
  bundled(['verdict'], [withoutExamples]),
]);
const failed = builds.find(({ status }) => status === 'rejected');
if (failed !== undefined) {
  await rm(draft, { recursive: true, force: true });
  // esbuild has already printed the errors.
  process.exit(1);
}
const results = builds.map(({ value }) => value);

// An import of another part always runs, even if the code that needs it never does.
const [, main] = Object.entries(results[1].metafile.outputs).find(([file]) => basename(file) === 'rediscue.mjs');
if (main.imports.some(({ kind }) => kind === 'import-statement')) {
  await rm(draft, { recursive: true, force: true });
  throw new Error('Every command would load zod. Make the file that imports it a part, in scripts/build.mjs.');
}

/**
 * esbuild copies the names of a built-in module for each file that imports it: hundreds of times the hundred names of
 * `node:fs`, a tenth of the start of some commands. Once is enough.
 */
function withOneCopy(text) {
  const own = 'var __toESM=';
  const shared =
    'var __copies=new Map,__toESM=(mod,isNodeMode)=>{if(!mod||mod.__esModule)return __copyOf(mod,isNodeMode);' +
    'let copy=__copies.get(mod);return copy||__copies.set(mod,copy=__copyOf(mod,isNodeMode)),copy},\n__copyOf=';
  return text.replace(own, () => shared);
}

// A single character beyond ASCII makes Node.js keep a whole file with two bytes for each. esbuild leaves them in comments
// and regular expressions, where an escape means the same.
const escaped = (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
const asAscii = (text) => text.replace(/[^\x00-\x7f]/g, escaped);

await mkdir(join(draft, 'parts'));
for (const part of Object.keys(parts)) {
  const file = join(draft, `${part}.mjs`);
  const bundle = asAscii(withOneCopy(await readFile(file, 'utf8')));
  const { script, module } = splitPart(part, bundle);
  await writeFile(join(draft, 'parts', `${part}.js`), script);
  // `--version` and `--help` load only this part, and run too little of it for the loader to pay off.
  await writeFile(file, part === 'rediscue' ? bundle : module);
}
await build({
  entryPoints: [source('common/parts/load-part.ts')],
  outfile: join(draft, 'load-part.mjs'),
  bundle: true,
  format: 'esm',
  platform: 'node',
  target: 'node20.16',
});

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
