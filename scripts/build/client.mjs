import { execFile } from 'node:child_process';
import { copyFile, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';

const root = join(import.meta.dirname, '../..');
const home = join(root, 'packages/client');
export const clientDist = join(home, 'dist');

/** What applications import, and its source. `exports` in package.json has the same names. */
const entries = { index: 'index', test: 'testkit/index' };
/** What browsers import. They have no CommonJS. */
const inBrowsers = { browser: 'guards/browser' };

/**
 * Builds `@rediscue/client`. All code is CommonJS, and the ES modules only pass it on: an application that uses both
 * would otherwise have everything twice, with two circuit breakers for one client.
 */
export async function buildClient() {
  const draft = join(home, `dist.${process.pid}`);
  const bundle = (names, options) =>
    build({
      entryPoints: Object.fromEntries(
        Object.entries(names).map(([name, file]) => [name, join(home, 'src', `${file}.ts`)]),
      ),
      outdir: draft,
      absWorkingDir: root,
      bundle: true,
      packages: 'external',
      logLevel: 'warning',
      ...options,
    });
  try {
    await Promise.all([
      bundle(entries, { format: 'cjs', platform: 'node', target: 'node26' }),
      bundle(inBrowsers, { format: 'esm', platform: 'browser', target: 'es2020', outExtension: { '.js': '.mjs' } }),
      writeTypes(join(draft, 'types')),
    ]);
    await writeFile(join(draft, 'package.json'), '{ "type": "commonjs" }\n');
    for (const name of Object.keys(entries)) {
      const names = Object.keys(createRequire(import.meta.url)(join(draft, `${name}.js`)));
      await writeFile(
        join(draft, `${name}.mjs`),
        // Some bundlers find no names in a CommonJS module.
        `import all from './${name}.js';\nexport const { ${names.join(', ')} } = all;\n`,
      );
    }
    for (const [name, file] of Object.entries({ ...entries, ...inBrowsers }))
      await writeFile(join(draft, `${name}.d.mts`), `export * from './types/${file}.js';\n`);
    await rm(clientDist, { recursive: true, force: true });
    await rename(draft, clientDist);
    await copyFile(join(root, 'LICENSE'), join(home, 'LICENSE'));
    await writeForBundlers();
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}

/** Bundlers alone read the condition `module` of package.json. They leave out what an application doesn't use. */
function writeForBundlers() {
  return build({
    entryPoints: [join(home, 'src/index.ts')],
    outfile: join(clientDist, 'index.module.mjs'),
    absWorkingDir: root,
    bundle: true,
    packages: 'external',
    format: 'esm',
    platform: 'node',
    target: 'node26',
    logLevel: 'warning',
  });
}

/** The types of all entries, and of the files that they import. */
async function writeTypes(folder) {
  const all = join(folder, 'all');
  const compiler = createRequire(import.meta.url).resolve('typescript/package.json');
  await promisify(execFile)(process.execPath, [join(compiler, '../bin/tsc'), '-p', home, '--outDir', all]).catch(
    ({ stdout, message }) => {
      throw new Error(stdout || message);
    },
  );
  const files = new Set(Object.values({ ...entries, ...inBrowsers }).map((file) => `${file}.d.ts`));
  for (const file of files) {
    const text = await readFile(join(all, file), 'utf8');
    // Older compilers only know the names of files that run.
    const published = text.replace(/(from '|import\(['"])(\.[^'"]+)\.ts/g, (_, before, path) => {
      files.add(join(dirname(file), `${path}.d.ts`));
      return `${before}${path}.js`;
    });
    await mkdir(dirname(join(folder, file)), { recursive: true });
    await writeFile(join(folder, file), published);
  }
  await rm(all, { recursive: true });
}

if (process.argv[1] === import.meta.filename) await buildClient();
