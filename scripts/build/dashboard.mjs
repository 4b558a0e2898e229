import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { build } from 'esbuild';

/** Browsers since May 2024, when the last one learned `light-dark()`. */
const target = ['chrome123', 'firefox120', 'safari17.5'];
/** Its tsconfig.json allows these, because the page imports types of the agent's code, which calls them. */
const tooNew = /\.getOrInsert\w*|RegExp\.escape|Iterator\.\w+|\.(?:values|keys|entries)\(\)\.(?!next\b)\w+/;

/** The page that the agent serves: one script and one style sheet. */
export async function buildDashboard(root, folder) {
  const source = join(root, 'packages/dashboard/src');
  await mkdir(folder, { recursive: true });
  await copyFile(join(source, 'index.html'), join(folder, 'index.html'));
  const built = await build({
    entryPoints: { app: join(source, 'main.tsx') },
    outdir: folder,
    absWorkingDir: root,
    bundle: true,
    format: 'esm',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    target,
    minify: true,
    legalComments: 'none',
    metafile: true,
    logLevel: 'warning',
  });
  const [call] = tooNew.exec(await readFile(join(folder, 'app.js'), 'utf8')) ?? [];
  if (call) throw new Error(`The dashboard calls ${call}, which ${target.join(', ')} don't all have.`);
  await writeDemo(folder, join(root, 'packages/dashboard/demo/recorded.json'));
  return built;
}

/** The same page as one file, with a recorded outage in it: it needs no agent. `npm run record` makes the recording. */
async function writeDemo(folder, recording) {
  const [page, script, style, recorded] = await Promise.all(
    [join(folder, 'index.html'), join(folder, 'app.js'), join(folder, 'app.css'), recording].map((file) =>
      readFile(file, 'utf8'),
    ),
  );
  // Nothing in them may end the element that they are in.
  const parts = {
    '<link rel="stylesheet" href="/assets/app.css">': `<style>${style}</style>`,
    '<script type="module" src="/assets/app.js"></script>':
      `<script id="recorded" type="application/json">${recorded.trim().replaceAll('<', '\\u003c')}</script>\n` +
      `    <script type="module">${script.replaceAll('</script', '<\\/script')}</script>`,
  };
  let demo = page;
  for (const [reference, content] of Object.entries(parts)) demo = demo.replace(reference, () => content);
  if (demo.includes('/assets/')) throw new Error('index.html refers to more files than the demo has');
  await writeFile(join(folder, 'demo.html'), demo);
}
