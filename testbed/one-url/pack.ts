// `pack.ts FOLDER compose|systemd TLS`: writes what a guest needs: the trial, and a project that 0.5.0 has rendered.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { renderWithoutProxy } from './earlier-release.ts';

const [folder = '', runner = '', tls = 'false'] = process.argv.slice(2);
await build({
  entryPoints: ['on-host.ts', 'app.ts'].map((name) => join(import.meta.dirname, name)),
  outdir: folder,
  outExtension: { '.js': '.mjs' },
  bundle: true,
  platform: 'node',
  format: 'esm',
  banner: {
    js: "import { createRequire as toRequire } from 'node:module'; const require = toRequire(import.meta.url);",
  },
});
const project = join(folder, 'project');
mkdirSync(project);
writeFileSync(join(project, 'rediscue.yaml'), `stack: { tls: ${tls} }\n`);
renderWithoutProxy(project, runner);
