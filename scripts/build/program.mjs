import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { withDirectImports } from './direct-imports.mjs';
import { linkParts } from './parts.mjs';
import { plugins } from './plugins.mjs';

const common = { bundle: true, platform: 'node', target: 'node26', logLevel: 'warning' };

/** Builds the command line and all that it starts into `folder`. Decision 5 in docs/decisions/ has the reasons. */
export async function buildProgram(root, folder) {
  const source = join(root, 'packages/rediscue/src');
  const files = sourcesIn(source);
  const programs = { rediscue: join(source, 'cli/start.ts'), ...programsIn(files) };
  const built = await build({
    ...common,
    entryPoints: programs,
    // Each dynamic import becomes a part, and code that several parts need becomes a chunk.
    splitting: true,
    format: 'esm',
    outdir: folder,
    write: false,
    plugins: [...plugins, ownSources(files)],
    // The AWS SDK loads it only in a browser.
    external: ['bowser'],
    absWorkingDir: root,
    // Some packages have another version that loads its own files by name, which cannot be bundled.
    mainFields: ['module', 'main'],
    // Each process keeps the text of its code in memory. Names stay and lines are limited, so that stack traces of
    // users are readable. Shorter lines compress worse.
    minifySyntax: true,
    minifyWhitespace: true,
    lineLimit: 4000,
    legalComments: 'none',
    metafile: true,
    // A file that is imported only for what it does must be in `sideEffects` of package.json.
    logOverride: { 'ignored-bare-import': 'error' },
  });
  const { code, table, partOf } = linkParts(root, built, {
    programs: Object.values(programs),
    polyfills: polyfillsIn(files),
  });
  writeFileSync(join(folder, 'parts.js'), code);
  for (const [name, file] of Object.entries(programs))
    writeFileSync(
      join(folder, `${name}.mjs`),
      `import { createRequire } from 'node:module';\n` +
        `await createRequire(import.meta.url)('./load-part.cjs').loadPart('${partOf(file)}');\n`,
    );
  await build({
    ...common,
    stdin: {
      resolveDir: source,
      contents:
        "import { PartLoader } from './common/parts/load-part.ts';\n" +
        `export const table = JSON.parse(${JSON.stringify(JSON.stringify(table))});\n` +
        'const loader = new PartLoader(__dirname, table);\n' +
        'export const loadPart = (name, cacheFolder) => loader.start(name, cacheFolder);\n',
    },
    outfile: join(folder, 'load-part.cjs'),
    format: 'cjs',
  });
  return built;
}

const sourcesIn = (folder) =>
  readdirSync(folder, { recursive: true })
    .filter((path) => path.endsWith('.ts') && !/\.(test|fixture|examples)\.ts$/.test(path))
    .toSorted()
    .map((path) => ({ path: join(folder, path), text: readFileSync(join(folder, path), 'utf8') }));

function ownSources(files) {
  // Parts copy what they import from each other.
  const mutable = files.find(({ text }) => /^export let /m.test(text));
  if (mutable !== undefined) throw new Error(`${mutable.path}: export a function, and not a variable that changes`);
  const texts = new Map(files.map(({ path, text }) => [path, text]));
  const direct = withDirectImports(texts);
  return {
    name: 'our own sources',
    setup(bundle) {
      bundle.onLoad({ filter: /\.ts$/ }, ({ path }) =>
        texts.has(path) ? { contents: direct(path, texts.get(path)), loader: 'ts' } : null,
      );
    },
  };
}

/**
 * The files that run as a process or thread, by their names in the build. The code that starts one names both:
 * `import.meta.url.endsWith('.ts') ? './main.ts' : './proxy.mjs'`.
 */
function programsIn(files) {
  const programs = {};
  for (const { path, text } of files)
    for (const [, from, name] of text.matchAll(/\.endsWith\('\.ts'\)\s*\?\s*'(.+?\.ts)'\s*:\s*'\.\/([\w-]+)\.mjs'/g)) {
      const file = join(dirname(path), from);
      programs[name] ??= file;
      if (programs[name] !== file) throw new Error(`${path}: another program is named ${name}.mjs`);
    }
  return programs;
}

/** What is imported without a name, only for its effect. As pieces of paths: `/reflect-metadata`. */
function polyfillsIn(files) {
  const imported = files.flatMap(({ text }) => [...text.matchAll(/^import '(?:\.+\/)*(.+)';$/gm)]);
  return [...new Set(imported.map(([, path]) => `/${path}`))];
}
