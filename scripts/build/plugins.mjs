import { builtinModules } from 'node:module';
import { join, sep } from 'node:path';
import { examplesAsData } from './examples.mjs';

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

/** Zod has messages in forty languages. Only the English ones are shown. */
const englishOnly = {
  name: 'one language of zod',
  setup(bundle) {
    bundle.onResolve({ filter: /\/locales\/index\.js$/ }, ({ importer, resolveDir }) =>
      importer.split(sep).includes('zod') ? { path: join(resolveDir, '../locales/en.js') } : null,
    );
  },
};

/** The client of S3 brings what finds credentials, and is always given some: see `common/aws/credentials.ts`. */
const credentialsOnce = {
  name: 'credentials of AWS in one part',
  setup(bundle) {
    bundle.onResolve({ filter: /^@aws-sdk\/credential-provider-node$/ }, ({ importer, path }) =>
      importer.split(sep).includes('client-s3') ? { path, namespace: 'unused' } : null,
    );
    bundle.onLoad({ filter: /.*/, namespace: 'unused' }, () => ({ contents: 'export const defaultProvider = null;' }));
  },
};

/** node-redis requires it only when it is asked for metrics. That would make it a module that parts can't share. */
const noClientMetrics = {
  name: 'node-redis without OpenTelemetry',
  setup(bundle) {
    bundle.onResolve({ filter: /^@opentelemetry\/api$/ }, ({ kind }) =>
      kind === 'require-call' ? { external: true } : null,
    );
  },
};

export const plugins = [noClientMetrics, lazyBuiltins, examplesAsData, englishOnly, credentialsOnce];
