// Takes trials to the hosts of testbed/hosts, which have real systemd and real Docker.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readdirSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, normalize } from 'node:path';
import { createInterface } from 'node:readline';
import { build } from 'esbuild';
import { World } from '../../../../../testbed/index.ts';
import type { Report } from '../report.ts';
import { nameOf } from '../scene.ts';
import { hostOf, type Runner } from '../stage-options.ts';
import type { Trial } from '../trial.ts';

/** What one host is to do. Scenes and traits go by their names. */
export interface Batch {
  trials: (Omit<Trial, 'scene' | 'traits'> & { scene: string; traits: string[] })[];
  reduces: boolean;
}

export interface Work {
  trials: readonly Trial[];
  jobs: number;
  reduces: boolean;
  onReport(trial: Trial, report: Report): void;
}

const checkout = join(import.meta.dirname, '../../../../..');
/** Where guest.sh puts the packed files. */
const packed = '/opt/changes';
const serverOfImage = '/opt/hosts/redis/bin/redis-server';
const secondsPerTrial = 600;

/** Boots one host for each job. Every trial gets a report, also if its host fails. */
export async function runOnHosts(runner: Runner, work: Work): Promise<void> {
  await using world = new World();
  // A boot takes as long as a trial.
  const count = Math.min(work.jobs, Math.ceil(work.trials.length / 2));
  const shares = [...Map.groupBy(work.trials, (_, index) => index % count)];
  await packChecker(world);
  // The host has its libraries.
  cpSync(realpathSync(world.run('which', ['git']).trim()), join(world.folder, 'git'));
  const servers = new Map(
    [...new Set(work.trials.map(({ binary }) => binary))].map((binary, index) => [
      binary,
      hostOf(runner) === 'docker' ? serverOfImage : packServer(world, binary, `server-${index}`),
    ]),
  );
  const program = work.trials[0]?.program && packProgram(world, work.trials[0].program);
  for (const [number, share] of shares) {
    const trials = share.map((trial) => ({
      ...trial,
      scene: nameOf(trial.scene),
      traits: trial.traits?.map(({ name }) => name) ?? [],
      binary: servers.get(trial.binary) as string,
      ...(program && { program }),
    }));
    const batch: Batch = { trials, reduces: work.reduces };
    writeFileSync(join(world.folder, `${number}.json`), JSON.stringify(batch));
  }
  await Promise.all(shares.map(([number, trials]) => runBatch(world, runner, number, { ...work, trials })));
}

async function runBatch(world: World, runner: Runner, number: number, { trials, onReport }: Work): Promise<void> {
  const limit = String(trials.length * secondsPerTrial);
  const child = spawn('bash', [`testbed/hosts/${hostOf(runner)}`, join(import.meta.dirname, 'guest.sh')], {
    cwd: checkout,
    env: { ...process.env, HOSTS_FILES: world.folder, HOSTS_ROW: String(number), HOSTS_SECONDS: limit },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  // After SIGKILL, a host couldn't clean up.
  world.defer(() => child.kill('SIGTERM'));
  const closed = once(child, 'close');
  const waiting = [...trials];
  for await (const line of createInterface(child.stdout))
    if (line.startsWith('{')) onReport(waiting.shift() as Trial, JSON.parse(line));
    else console.error(line);
  const [status] = await closed;
  for (const trial of waiting) onReport(trial, { notRun: `the ${runner} host exited with ${status}` });
}

/** A host has no packages, and its Node.js may be too old for the checker. */
async function packChecker({ folder }: World): Promise<void> {
  cpSync(process.execPath, join(folder, 'node'));
  await build({
    entryPoints: [join(import.meta.dirname, 'guest.ts')],
    outfile: join(folder, 'guest.mjs'),
    bundle: true,
    platform: 'node',
    format: 'esm',
    external: ['playwright-core'],
    banner: { js: "const require = process.getBuiltinModule('module').createRequire(import.meta.url);" },
    logLevel: 'error',
  });
}

/** Copies a server with its tools, and the libraries that it brings along. Returns its path in the host. */
function packServer(world: World, binary: string, name: string): string {
  const path = world.run('which', [binary], { cwd: process.cwd() }).trim();
  const copy = (file: string, to: string) => cpSync(realpathSync(file), join(world.folder, name, to, basename(file)));
  for (const tool of readdirSync(dirname(path)))
    if (/^(redis|valkey)-(server|cli|check)/.test(tool)) copy(join(dirname(path), tool), 'bin');
  for (const [library] of world.run('ldd', [path]).matchAll(/(?<==> )\/\S+/g))
    if (!/^(\/usr)?\/lib/.test(normalize(library))) copy(library, 'lib');
  return join(packed, name, 'bin', basename(path));
}

function packProgram({ folder }: World, program: string): string {
  for (const part of ['dist', 'bin', 'package.json'])
    cpSync(join(program, '../..', part), join(folder, 'program', part), { recursive: true });
  return join(packed, 'program/dist', basename(program));
}
