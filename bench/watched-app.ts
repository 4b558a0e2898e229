// What watching costs an app at its start, and how soon `rediscue diagnose -- COMMAND` reports a failure.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { observeApp } from '../packages/rediscue/src/diagnose/sources/watched-app/observe.ts';
import { freePort, startServer, World } from '../testbed/index.ts';
import { median, table } from './measure.ts';

const root = join(import.meta.dirname, '..');
const program = join(root, 'packages/rediscue/dist/rediscue.mjs');

/** Each makes a client `redis`, and has a first command. */
const apps = {
  ioredis: ["const redis = new (require('ioredis'))(process.env.REDIS_URL);", "redis.incr('visits')"],
  'node-redis': [
    "const redis = require('@redis/client').createClient({ url: process.env.REDIS_URL });",
    "redis.connect().then(() => redis.incr('visits'))",
  ],
  BullMQ: [
    "const redis = new (require('bullmq').Queue)('mail', { connection: { url: process.env.REDIS_URL } });",
    "redis.add('welcome', {})",
  ],
} as const;

/** The app takes the times itself: from the start of its process to the first reply, and that of its first error. */
const appText = ([client, command]: readonly [string, string]): string => `${client}
const note = (value) => require('node:fs').writeFileSync('time', String(value));
redis.once('error', () => note(Date.now())).on('error', () => {});
${command}.then(() => { note(performance.now()); process.exit(); }, () => {});
`;

export async function watchedApp(runs: number): Promise<string> {
  await using world = new World('rediscue-bench-');
  const [server, closedPort] = [await startServer(world), await freePort()];
  const cwd = join(world.folder, 'app');
  mkdirSync(cwd);
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'));
  const command = [process.execPath, 'app.js'];
  const environmentFor = (port: number) => ({ PATH: process.env.PATH, REDIS_URL: `redis://127.0.0.1:${port}` });
  const run = async (words: readonly string[], port: number): Promise<number | null> => {
    const child = spawn(process.execPath, words, { cwd, env: environmentFor(port), stdio: 'ignore' });
    return (await once(child, 'exit'))[0];
  };
  const noted = (): number => {
    const value = Number(readFileSync(join(cwd, 'time'), 'utf8'));
    rmSync(join(cwd, 'time'));
    return value;
  };

  const rows = [['app', 'start, ms', 'watched, ms', 'ratio (aim: 1.1)', 'first failure to report, s (aim: 4)']];
  for (const [name, app] of Object.entries(apps)) {
    writeFileSync(join(cwd, 'app.js'), appText(app));
    const times = { alone: [] as number[], watched: [] as number[], verdict: [] as number[] };
    for (let turn = 0; turn < runs; turn += 1) {
      await run(['app.js'], server.port);
      times.alone.push(noted());
      const environment = environmentFor(server.port);
      const { fact } = await observeApp({ command, cwd, project: cwd, environment, onOutput: () => undefined });
      if (!fact.connections.some(({ goodReplies }) => goodReplies > 0)) throw new Error(`${name} was not seen to work`);
      times.watched.push(noted());
    }
    for (let turn = 0; turn < Math.min(runs, 3); turn += 1) {
      const status = await run([program, 'diagnose', '--json', '--', ...command], closedPort);
      if (status !== 1) throw new Error(`diagnose exited with ${status} for ${name}, which can't connect`);
      times.verdict.push(Date.now() - noted());
    }
    const [alone, watched] = [median(times.alone), median(times.watched)];
    const ratio = (watched / alone).toFixed(2);
    rows.push([name, alone.toFixed(0), watched.toFixed(0), ratio, (median(times.verdict) / 1000).toFixed(2)]);
  }
  return table(rows);
}
