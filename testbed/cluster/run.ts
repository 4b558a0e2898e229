// `npm run kubernetes`: starts a real Kubernetes of one node in namespaces of its own, and runs scenarios or a command
// in it. See docs/testing.md.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { World } from '../world.ts';
import { controlGroups } from './control-groups.ts';

/** A cluster that is up. `pid` is the process that holds its namespaces. */
interface Running {
  pid: number;
  folder: string;
}

const [programs = '', first, ...rest] = process.argv.slice(2);
const here = import.meta.dirname;
/** Each checkout has its own cluster. */
const stateFile = join(programs, `up-${createHash('sha256').update(here).digest('hex').slice(0, 12)}.json`);
const node = [process.execPath];

const environment = (folder: string): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/_proxy$/i.test(name))),
  PATH: [
    dirname(process.execPath),
    join(programs, 'conda/bin'),
    join(programs, 'debian/usr/bin'),
    process.env.PATH,
    '/usr/sbin',
    '/sbin',
  ].join(delimiter),
  KUBECONFIG: join(folder, 'kubeconfig'),
  KUBECACHEDIR: join(folder, 'cache'),
  HELM_CACHE_HOME: join(folder, 'cache'),
  TESTBED_CLUSTER: folder,
  TESTBED_CHART: join(programs, 'chart/charts/redis'),
});

/** The cluster that `up` keeps running, if there is one. */
function kept(): Running | null {
  try {
    const running = JSON.parse(readFileSync(stateFile, 'utf8')) as Running;
    return readFileSync(`/proc/${running.pid}/cmdline`, 'utf8').includes(running.folder) ? running : null;
  } catch {
    return null;
  }
}

async function start(world: World): Promise<Running & { ended: Promise<unknown> }> {
  const { folder } = world;
  const enter = controlGroups(world).map((group) => `echo $$ > '${group}/cgroup.procs'`);
  const apart = ['--net', '--pid', '--fork', '--mount-proc', '--kill-child', '--cgroup', '--mount', '--uts', '--ipc'];
  const inside = ['sh', join(here, 'isolate.sh'), folder, ...node, join(here, 'boot.ts'), programs];
  const { promise: isUp, resolve } = Promise.withResolvers<boolean>();
  // When this process is killed, the first process of the namespaces is too, and with it all others.
  const child = world.spawn(
    'sh',
    ['-ec', `${enter.join('\n')}\nexec "$@"`, 'sh', 'setpriv', '--pdeathsig', 'KILL', 'unshare', ...apart, ...inside],
    {
      env: environment(folder),
      onOutput: (text) => {
        process.stderr.write(text);
        if (text.includes('The cluster is up')) resolve(true);
      },
    },
  );
  const ended = once(child, 'close');
  if (!(await Promise.race([isUp, ended.then(() => false)]))) throw new Error("The cluster didn't start.");
  return { pid: child.pid as number, folder, ended };
}

async function runIn({ pid, folder }: Running, command: readonly string[]): Promise<number> {
  const namespaces = [`--target=${pid}`, '--net', '--mount', '--uts', `--pid=/proc/${pid}/ns/pid_for_children`];
  const child = spawn('nsenter', [...namespaces, `--wd=${process.cwd()}`, ...command], {
    env: environment(folder),
    stdio: 'inherit',
  });
  const [status] = (await once(child, 'exit')) as [number | null];
  return status ?? 1;
}

async function main(): Promise<number> {
  const running = kept();
  const words = first === undefined ? [] : [first, ...rest];
  const command = first === 'exec' ? rest : [...node, join(here, 'run-scenarios.ts'), ...words];
  if (command.length === 0) throw new Error('Name a command: npm run kubernetes -- exec kubectl get nodes');
  if (running !== null && first === 'up') throw new Error('The cluster of this checkout is already up.');
  if (running !== null) return runIn(running, command);
  await using world = new World('rediscue-kubernetes-');
  const { ended, ...started } = await start(world);
  if (first !== 'up') return await runIn(started, command);
  writeFileSync(stateFile, JSON.stringify(started));
  world.defer(() => rmSync(stateFile, { force: true }));
  console.error('Try: npm run kubernetes -- exec kubectl get nodes\nCtrl-C removes the cluster with all its data.');
  await ended;
  return 1;
}

process.exitCode = await main().catch((error: Error) => {
  console.error(error.message);
  return 3;
});
