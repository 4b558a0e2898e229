// Runs one app against faults. run.ts starts it in a network of its own.
// usage: run-app.ts APP FAULT …
import assert from 'node:assert';
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, projectFolder, startServer, World } from '../../testbed/index.ts';
import { environmentOf, parseReport, program } from '../harness/diagnose.ts';
import { isSerious } from '../harness/judge-run.ts';
import { foundOnlyUnwatched } from '../harness/watched.ts';
import { apps } from './apps/index.ts';
import { type Fault, faults } from './faults.ts';
import { cache, npmFolder } from './install.ts';
import { hasExited, listens, patience, visit } from './requests.ts';

const [name = '', ...faultNames] = process.argv.slice(2);
const app = apps[name] ?? assert.fail(`There is no app "${name}".`);

await using home = new World(`${name}-`, process.cwd());
const project = projectFolder(home, app.files);
const password = home.secret();
/** Not the default port, so an app that loses its setting fails. */
const port = 6391;
const url = `redis://:${password}@127.0.0.1:${port}/0`;
const env = environmentOf(
  {
    // A version manager's Python or Ruby doesn't have the system's packages.
    PATH: `${dirname(process.execPath)}:/usr/bin:${process.env.PATH}`,
    LANG: 'C.UTF-8',
    npm_config_update_notifier: 'false',
    ...app.env,
    ...(app.urlIn === 'environment' ? { REDIS_URL: url } : {}),
  },
  home.folder,
);
if (app.urlIn === '.env') writeFileSync(join(project, '.env'), `REDIS_URL=${url}\n`, { mode: 0o600 });
if (app.packages === 'npm') home.run('cp', ['-al', join(npmFolder, 'node_modules'), project]);
if (app.build) execFileSync(app.build[0], app.build.slice(1), { cwd: project, env, stdio: 'pipe', encoding: 'utf8' });

/** Starts a new server and the command, and visits the app twice. Both run until the world ends. */
async function useApp(world: World, fault: Fault, [command, ...args]: [string, ...string[]], outputFile: string) {
  for (const logs of ['log', 'storage/logs']) rmSync(join(project, logs), { recursive: true, force: true });
  const server = await startServer(world, {
    port,
    config: { requirepass: password, appendonly: 'yes' },
    login: { password },
  });
  await fault.before?.(server);
  await eventually('the last run has freed its port', () => !listens());
  const child = home.spawn(command, args, { cwd: project, env });
  const output = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const) {
    child[stream]?.on('data', (chunk) => {
      output[stream] += chunk;
    });
    world.defer(() => writeFileSync(`${outputFile}.${stream}`, output[stream]));
  }
  world.defer(() => home.killAll());
  const first = await visit(app, child, 'tea');
  await fault.later?.(server);
  const second = await visit(app, child, 'coffee');
  return { child, output, first, second, responses: [...first.responses, ...second.responses].join(', ') };
}

/** Returns the responses, after it has checked that only the fault breaks the app. */
async function runUnwatched(fault: Fault, folder: string): Promise<string> {
  await using world = new World('servers-', process.cwd());
  const { first, second, responses } = await useApp(world, fault, app.command, join(folder, 'unwatched'));
  const isAsPlanned = first.works === !fault.before && second.works === !(fault.before ?? fault.later);
  assert(isAsPlanned, `the test bed is wrong: unwatched, the app answers ${responses}`);
  return responses;
}

async function judge(fault: Fault, folder: string): Promise<{ verdict: string; complaints: string[] }> {
  const unwatched = await runUnwatched(fault, folder);
  await using world = new World('servers-', process.cwd());
  const args = [program, 'diagnose', '--json', '--keep', '--save-facts', join(folder, 'facts.json'), '--'];
  const watched = await useApp(world, fault, [process.execPath, ...args, ...app.command], join(folder, 'watched'));
  const { child, output, responses } = watched;
  // A person needs a moment to press Ctrl-C.
  await sleep(1000);
  child.kill('SIGINT');
  await eventually('diagnose exits', () => hasExited(child) && child.stdout?.closed, patience);
  const report = parseReport(output.stdout) ?? assert.fail(`no verdict, and exit code ${child.exitCode}`);

  const isHealthy = !(fault.before ?? fault.later);
  const verdict = `${report.app}, exit ${child.exitCode}`;
  const expected = isHealthy ? 'works, exit 0' : 'fails, exit 1';
  const complaints = await foundOnlyUnwatched({ report, stderr: output.stderr }, { env, project }, home.folder);
  if (verdict !== expected) complaints.push(`expected: ${expected}`);
  if (isHealthy) complaints.push(...report.findings.filter(isSerious).map(({ summary }) => `false alarm: ${summary}`));
  if (responses !== unwatched) complaints.push(`the app answers ${responses}, but unwatched ${unwatched}`);
  if (`${output.stdout}${output.stderr}`.includes(password)) complaints.push('the password is printed');
  const causes = report.rootCauses.filter(isSerious).map(({ code }) => code);
  return { verdict: [verdict, ...causes].join('  '), complaints };
}

for (const [faultName, fault] of Object.entries(faults)) {
  if (!faultNames.includes(faultName)) continue;
  const folder = join(cache, 'output', name, faultName);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const { verdict, complaints } = await judge(fault, folder).catch((error: unknown) => ({
    verdict: 'not judged',
    complaints: [String(error)],
  }));
  const line = `${complaints.length > 0 ? 'FAIL' : 'ok  '} ${name.padEnd(10)} ${faultName.padEnd(15)} ${verdict}`;
  console.log([line, ...complaints].join('\n       '));
  if (complaints.length > 0) process.exitCode = 1;
}
