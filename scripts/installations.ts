// `npm run installations`: installs the package as people do, from a tarball and from git, with two versions of npm,
// and diagnoses a broken and a healthy project. From git npm installs all that the build needs, so this takes minutes.
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort, npmPackage, projectFolder, startServer, World } from '../testbed/index.ts';

const npms = ['10.9.11', '11.19.1'];
const root = join(import.meta.dirname, '..');
/** The shell's own Redis variables must not matter. */
const environment = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/REDIS|VALKEY/.test(name)));

await using world = new World('rediscue-installations-');
/** Asynchronous, so that Ctrl-C also stops this program. */
const run = (folder: string, args: readonly string[]) =>
  new Promise<{ status: unknown; stdout: string; stderr: string }>((resolve) => {
    const env = {
      ...environment,
      npm_config_loglevel: 'error',
    };
    execFile(process.execPath, args, { cwd: folder, env }, (error, stdout, stderr) =>
      resolve({ status: error === null ? 0 : error.code, stdout, stderr }),
    );
  });

const [tarball] = world
  .run('npm', ['pack', '--ignore-scripts', '--loglevel=error', '--pack-destination', world.folder], {
    cwd: join(root, 'packages/rediscue'),
  })
  .trim()
  .split('\n');
world.run('git', ['clone', '--quiet', '--bare', root, join(world.folder, 'origin.git')]);
const sources = { tarball: join(world.folder, tarball ?? ''), git: `git+file://${join(world.folder, 'origin.git')}` };

const server = await startServer(world);
const projects = [
  { name: 'healthy', port: server.port, expected: 0 },
  { name: 'broken', port: await freePort(), expected: 1 },
];
let failed = 0;
for (const [source, spec] of Object.entries(sources))
  for (const version of npms) {
    const npm = join(npmPackage('npm', version), 'bin');
    const folder = projectFolder(world, {}, `${source}-${version}`);
    const done = await run(folder, [join(npm, 'npm-cli.js'), 'install', '--no-audit', '--no-fund', spec]);
    if (done.status !== 0) {
      failed++;
      console.log(`${source}  npm ${version}  cannot be installed\n${done.stderr}`);
      continue;
    }
    for (const { name, port, expected } of projects) {
      writeFileSync(join(folder, '.env'), `REDIS_URL=redis://127.0.0.1:${port}\n`);
      const { status, stdout, stderr } = await run(folder, [
        join(npm, 'npx-cli.js'),
        '--no-install',
        'rediscue',
        'diagnose',
      ]);
      const isRight = status === expected && stderr === '';
      if (!isRight) failed++;
      console.log(
        [
          source.padEnd(8),
          `npm ${version}`,
          name.padEnd(8),
          isRight ? 'right' : 'WRONG',
          stdout.split('\n')[0],
          stderr,
        ].join('  '),
      );
    }
  }
process.exitCode = failed === 0 ? 0 : 1;
