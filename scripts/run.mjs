// Runs `npm start`, `npm test`, `npm run gauntlet` …: installs what is missing, then runs the task. Plain JavaScript
// without dependencies, so that an older Node.js can say what is needed.
import { spawn } from 'node:child_process';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installDependencies } from './setup/dependencies.mjs';
import { installKubernetes, kubernetesFolder } from './setup/kubernetes.mjs';
import { installServer, installTestPackages } from './setup/packages.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..');
process.chdir(root);
const [task = 'start', ...args] = process.argv.slice(2);

const built = ['scripts/build.mjs', '--if-missing'];
/** Each task: what it needs besides the npm packages, and its programs in order. */
const tasks = {
  start: { needs: [installServer], run: [['scripts/build.mjs'], ['scripts/start.ts', ...args]] },
  test: {
    needs: [installTestPackages, installServer],
    // Single checks, such as `types`, need a build too.
    run: [...(args.some((word) => word !== '--all') ? [built] : []), ['scripts/check.ts', ...args]],
  },
  check: {
    needs: [installTestPackages, installServer],
    run: [built, ['scripts/check.ts', '--changed', ...args]],
  },
  unit: { needs: [], run: [['scripts/check.ts', '--unit', ...args]] },
  gauntlet: { needs: [installTestPackages, installServer], run: [['scripts/build.mjs'], ['gauntlet/run.ts', ...args]] },
  'real-apps': { needs: [installServer], run: [['scripts/build.mjs'], ['gauntlet/real-apps/run.ts', ...args]] },
  fuzz: { needs: [], run: [built, ['packages/rediscue/test/fuzz/run.ts', ...args]] },
  soak: { needs: [installServer], run: [['scripts/build.mjs'], ['packages/rediscue/test/stack/soak/run.ts', ...args]] },
  jobs: { needs: [installServer], run: [['scripts/build.mjs'], ['packages/rediscue/test/stack/jobs/run.ts', ...args]] },
  alerts: {
    needs: [installTestPackages, installServer],
    run: [built, ['packages/rediscue/test/stack/alerts/run.ts', ...args]],
  },
  consistency: {
    needs: [installServer],
    run: [['scripts/build/client.mjs'], ['packages/client/test/consistency/run.ts', ...args]],
  },
  kills: { needs: [installServer], run: [['scripts/build.mjs'], ['scripts/kills.ts', ...args]] },
  changes: {
    needs: [installTestPackages, installServer],
    run: [['scripts/build.mjs'], ['packages/rediscue/test/changes/run.ts', ...args]],
  },
  'time-outs': {
    needs: [installTestPackages, installServer],
    run: [['scripts/build.mjs'], ['packages/rediscue/test/time-outs/run.ts', ...args]],
  },
  stores: { needs: [installServer], run: [built, ['scripts/stores.ts', ...args]] },
  kubernetes: {
    needs: [installKubernetes, installServer],
    run: [built, ['testbed/cluster/run.ts', kubernetesFolder, ...args]],
  },
  bench: { needs: [installServer], run: [['scripts/build.mjs'], ['bench/run.ts', ...args]] },
  build: { needs: [], run: [['scripts/build.mjs', ...args]] },
  bundle: { needs: [], run: [['scripts/build.mjs'], ['scripts/bundle.ts', ...args]] },
  docs: { needs: [], run: [built, ['scripts/docs.ts', ...args]] },
  record: { needs: [installServer], run: [['scripts/build.mjs'], ['packages/dashboard/demo/record.ts']] },
  pictures: { needs: [installServer], run: [['scripts/build.mjs'], ['scripts/pictures.ts', ...args]] },
  installations: { needs: [installServer], run: [['scripts/build.mjs'], ['scripts/installations.ts']] },
};

const chosen = tasks[task];
if (!chosen) {
  console.error(`There is no task "${task}". Known: ${Object.keys(tasks).join(', ')}.`);
  process.exit(2);
}
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`Rediscue needs Node.js 26 or newer, but this is ${process.versions.node}. See https://nodejs.org.`);
  process.exit(2);
}
// npm and the system's package manager work side by side.
await exitIfRefused([installDependencies(root), installPrograms(chosen.needs)]);

for (const command of chosen.run) {
  const status = await runScript(command);
  if (status !== 0) process.exit(status);
}

async function exitIfRefused(installs) {
  const refused = (await Promise.allSettled(installs)).filter(({ status }) => status === 'rejected');
  for (const { reason } of refused) console.error(reason.message);
  if (refused.length > 0) process.exit(3);
}

async function installPrograms(needs) {
  for (const need of needs) need();
}

/** Runs a script to its end, forwards signals, and returns its exit status. */
function runScript(command) {
  const child = spawn(process.execPath, command, { stdio: 'inherit' });
  // The terminal sends Ctrl-C to the whole group, so the child stops by itself.
  const pass = (signal) => child.kill(signal);
  process.on('SIGINT', () => {});
  process.on('SIGTERM', pass);
  return new Promise((resolve) => {
    child.on('exit', (code, signal) => {
      process.removeListener('SIGTERM', pass);
      resolve(code ?? (signal === 'SIGINT' ? 130 : 143));
    });
  });
}
