// Runs in a guest of testbed/hosts, in a project with a running stack of 0.5.0: `on-host.mjs compose|systemd`.
import assert from 'node:assert/strict';
import { exec } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { Writer } from '../cluster/writer.ts';
import { eventually } from '../eventually.ts';
import { Trial } from './trial.ts';

const [runner = ''] = process.argv.slice(2);
const folder = `deploy/${runner}`;
const shell = (command: string) => promisify(exec)(command);
const password = (user: string) => readFileSync(`${folder}/secrets/${user}`, 'utf8');
const authority = existsSync(`${folder}/secrets/ca.crt`) ? `${folder}/secrets/ca.crt` : null;
const isCompose = runner === 'compose';
const hostOf = (service: string) => (isCompose ? `redis-${service}` : '127.0.0.1');
const sentinels = [1, 2, 3].map((number) => ({ host: hostOf(`sentinel-${number}`), port: 26_378 + number }));
const restart = ([host, port]: string[]) =>
  shell(isCompose ? `docker restart redis-${host}-1` : `systemctl restart redis-node@node-${Number(port) - 6378}`);
const trial = new Trial({
  proxy: `${hostOf('proxy')}:16379`,
  sentinels: sentinels.map(({ host, port }) => `${host}:${port}`),
  password,
  authority,
  report: console.log,
});

/** The commands that `render` prints under "Next". */
async function stepsOf(format: string): Promise<string[]> {
  const { stdout } = await shell(`rediscue render ${format}`);
  const [, steps] = stdout.split('\nNext:\n');
  assert.ok(steps, stdout);
  return steps.trim().split('\n');
}

async function apply(): Promise<void> {
  for (const step of await stepsOf(runner)) await shell(step);
}

/** With the URL that the first step of `render env` prints. */
async function startApps(): Promise<void> {
  const [printUrl = ''] = await stepsOf('env');
  await trial.startApps((await shell(printUrl)).stdout.trim());
}

async function addProxy(): Promise<void> {
  const tls = authority === null ? undefined : { ca: readFileSync(authority) };
  const login = {
    username: 'app',
    password: password('app'),
    sentinelUsername: 'app',
    sentinelPassword: password('app'),
  };
  const writer = new Writer({
    sentinels,
    name: 'primary',
    ...login,
    ...(tls && { tls, sentinelTLS: tls, enableTLSForSentinelMode: true }),
  });
  await writer.longestGapMs();
  await shell(`echo 'stack: { tls: ${tls !== undefined}, deploy: { proxy: true } }' > rediscue.yaml`);
  await apply();
  await trial.settled();
  const gap = await writer.longestGapMs();
  await writer.stop();
  assert.deepEqual(writer.errors, {});
  assert.deepEqual(await trial.lost(writer.keys.map((key) => ({ key, at: 0 }))), []);
  console.log(`Adding the proxy: none of ${writer.keys.length} writes failed or was lost. Longest pause: ${gap} ms.`);
}

try {
  await eventually('the Sentinels know the primary', () => trial.primary());
  await addProxy();
  await startApps();
  await trial.faults();
  await trial.losesNothing('A restart of the primary', async () => restart((await trial.primary()).split(':')));
  await shell(`cd ${folder}/secrets && for user in app proxy; do mv $user $user.previous; done`);
  await trial.losesNothing('Adding new passwords', apply);
  await startApps();
  await shell(`rm ${folder}/secrets/*.previous`);
  await trial.losesNothing('Removing the old ones', apply);
} catch (error) {
  console.log(error);
  process.exitCode = 1;
}
trial.stopApps();
process.exit();
