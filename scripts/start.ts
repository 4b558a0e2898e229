// `npm start`: a demo. It starts Redis with replicas and Sentinels in the folder `demo`, and kills the primary to show
// what an app notices of that. Ctrl-C removes everything. With a target, it runs `rediscue diagnose` for that instead.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { styleText } from 'node:util';
import { clockTime } from '../packages/rediscue/src/common/local-time.ts';
import { followEvents, journalEnd } from '../packages/rediscue/src/stack/events.ts';

const root = join(import.meta.dirname, '..');
const program = join(root, 'packages', 'rediscue', 'bin', 'rediscue.js');
/** Short, so that it can be typed. A stack has a `.gitignore` of its own. */
const folder = 'demo';
const demo = join(root, folder);
/** The shell's own Redis variables must not matter. */
const environment = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/REDIS|VALKEY/.test(name)));

/** Runs a command on the demo, and returns what it prints. Its progress and errors are shown. */
async function onDemo(command: string, ...args: string[]): Promise<{ status: number; stdout: string }> {
  const child = spawn(process.execPath, [program, ...command.split(' '), '--dir', folder, ...args], {
    cwd: root,
    env: environment,
    stdio: ['ignore', 'pipe', 'inherit'],
    // Ctrl-C must not stop what removes the demo.
    detached: command === 'down',
  });
  const status = new Promise<number>((resolve) => child.once('exit', (code) => resolve(code ?? 130)));
  return { stdout: await text(child.stdout), status: await status };
}

async function show(signal: AbortSignal): Promise<number> {
  // It may hold somebody's data, and the demo deletes everything when it ends.
  if (existsSync(demo)) {
    console.error(`The folder ${folder} already exists. If a demo was killed there, remove it first:
  npx rediscue down --delete-data --dir ${folder}`);
    return 2;
  }
  const bold = (line: string) => styleText('bold', line, { stream: process.stdout });
  try {
    const up = await onDemo('up', '--detach', '--yes');
    if (up.status !== 0) process.stdout.write(up.stdout);
    if (up.status !== 0 || signal.aborted) return signal.aborted ? 0 : up.status;
    console.log(`${bold(up.stdout.split('\n', 1)[0] ?? '')}

  Try it in another terminal:
    npx rediscue status --watch --dir ${folder}   see all servers, live
    npx rediscue cli --dir ${folder}              open a shell
    npx rediscue connect node --dir ${folder}     get client code
`);
    console.log(bold('Now its primary is killed, while apps write to it …'));
    const drill = await onDemo('drill failover', '--yes');
    if (signal.aborted) return 0;
    console.log(drill.stdout.replace(/^(?=.)/gm, '  '));
    if (!process.stdin.isTTY || !process.stdout.isTTY) return drill.status;
    console.log('Ctrl-C stops the demo and removes it. To start your own Redis: npx rediscue up\n');
    for await (const { at, text } of followEvents(demo, await journalEnd(demo), signal))
      console.log(`  ${clockTime(Date.parse(at))}  ${text}.`);
    return 0;
  } finally {
    // An interrupted start may have left nothing.
    if (existsSync(demo)) await onDemo('down', '--delete-data', '--yes');
  }
}

const given = process.argv.slice(2);
if (given.length > 0) {
  const child = spawn(process.execPath, [program, 'diagnose', ...given], { stdio: 'inherit' });
  child.once('exit', (code) => {
    process.exitCode = code ?? 130;
  });
} else {
  const interrupted = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(name, () => interrupted.abort());
  process.exitCode = await show(interrupted.signal);
}
