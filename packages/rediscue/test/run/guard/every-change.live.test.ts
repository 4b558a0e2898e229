import { readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  eventually,
  freePort,
  freePortBlock,
  projectFolder,
  startServer,
  World,
} from '../../../../../testbed/index.ts';
import { processesIn } from '../../../../../testbed/replicated/index.ts';
import type { RunDocument } from '../../../src/run/contract/documents.ts';
import { secretsOf } from '../../../src/stack/files/index.ts';
import { assistant } from '../../cli/mcp/assistant.ts';
import { onTerminal } from '../../on-terminal.ts';
import { rediscue, runCommand } from '../../run.ts';
import type { Status } from '../../stack/managed-stack.ts';
import { AgentOfTest } from '../../watch/agent.ts';
import { guarded } from './changes.ts';

const environment = { DOCKER_HOST: 'unix:///nonexistent' };
const shown = new Set<string>();
/** Each change gets another error, which is new to it. */
let harmCount = 0;
/** Only the guard spells it like this. */
const reading = /INFO\r\n\$3\r\nALL\r\n/;
const failing = (code: string) => `return redis.error_reply('${code} on purpose')`;

/** Its first step fails until the file `go` exists. */
const runbooks = `runbooks:
  deploy:
    what: Deploy
    owner: us
    reviewed: "2026-12-21"
    steps:
      - { run: test -e go && touch done, check: test -e done, undo: rm -f done }
`;

/**
 * A project whose Redis is behind a proxy. During `harming`, an app gets a new kind of error before each reading of the
 * guard but the first, so no test depends on how fast the machine is.
 */
async function harmedProject(world: World) {
  const password = world.secret();
  const config = {
    maxmemory: '100mb',
    requirepass: password,
    user: ['shop on nopass ~* &* +@all', 'reader on nopass ~* +@read'],
  };
  const server = await startServer(world, { config, login: { password } });
  await server.call('MSET', 'a:1', '1', 'b:1', '2');
  const app = await server.client({ username: 'shop', password: 'any' });
  let harm: { code: string; readings: number } | null = null;
  const sockets = new Set<Socket>();
  const proxy = createServer((near) => {
    const far = connect(server.port, '127.0.0.1');
    near.on('data', async (chunk) => {
      near.pause();
      if (harm !== null && reading.test(chunk.toString()) && harm.readings++ > 0)
        await app.refusal('EVAL', failing(harm.code), '0');
      far.write(chunk);
      near.resume();
    });
    far.pipe(near);
    for (const [one, other] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(one);
      one.on('error', () => other.destroy()).on('close', () => other.destroy());
    }
  });
  const port = await freePort();
  await new Promise<void>((resolve) => proxy.listen(port, '127.0.0.1', resolve));
  world.defer(() => {
    for (const socket of sockets) socket.destroy();
    proxy.close();
  });
  const folder = projectFolder(world, {
    '.env': `REDIS_URL=redis://:${password}@127.0.0.1:${port}\n`,
    'rediscue.yaml': runbooks,
  });
  const run = (line: string) => runCommand(world, line.split(' '), { folder, environment });
  /** `change` returns what the user gets to see. */
  const harming = async (name: string, change: () => Promise<string>) => {
    harm = { code: `HARM${String.fromCharCode(65 + harmCount++)}`, readings: 0 };
    shown.add(name);
    expect(await change(), name).toContain(`get ${harm.code} errors`);
    harm = null;
  };
  const command = (name: string, rest = '') =>
    harming(name, async () => {
      const { status, stdout, stderr } = await run(`${name} ${rest} --yes`.replace('  ', ' '));
      expect(status, `${name}\n${stdout}${stderr}`).toBe(1);
      return stdout + stderr;
    });
  const fine = async (line: string) => expect(await run(line), line).toMatchObject({ status: 0 });
  return { folder, run, harming, command, fine };
}

test('runs, settings and users fail if clients get new errors, forward and in their undo', async () => {
  await using world = new World();
  const { folder, run, command, fine } = await harmedProject(world);
  await command('run', 'raise-memory-limit');
  await command('undo');
  expect((await run('run deploy --yes')).status).toBe(3);
  writeFileSync(join(folder, 'go'), '');
  await command('run resume');
  await command('config apply', 'hz=20');
  await fine('config apply hz=30 --yes');
  await command('undo');
});

test('so do changes of users and passwords', async () => {
  await using world = new World();
  const { command, fine } = await harmedProject(world);
  await command('acl apply', 'reader -keys --observe 1s');
  await fine('acl apply reader -keys --observe 1s --yes');
  await command('undo');
  await command('drill rotation');
  await command('acl rotate');
});

test('so do the commands on data', async () => {
  await using world = new World();
  const { folder, command, fine } = await harmedProject(world);
  await fine('backup create');
  await command('keys expire', 'a:* --in 1d');
  await command('keys delete', 'b:* --keep deleted.resp');
  await command('keys load', 'deleted.resp');
  const url = readFileSync(join(folder, '.env'), 'utf8').trim().replace('REDIS_URL=', '');
  await command('backup restore', `latest --to ${url} --no-backup`);
});

test('so do the dashboard and an assistant', async () => {
  await using world = new World();
  const { folder, run, harming } = await harmedProject(world);
  const asking = await assistant(world, folder, { args: ['--allow-write'] });
  world.defer(() => asking.close());
  const { hash } = (await asking.call<{ hash: string }>('plan', { runbook: 'raise-memory-limit' })).content;
  await onTerminal(world, folder, ['mcp', 'approve', hash], { keys: 'y\n' });
  await harming('tool apply', async () => JSON.stringify(await asking.call('apply', { hash })));

  expect((await run('run deploy --yes')).status).toBe(3);
  writeFileSync(join(folder, 'go'), '');
  const agent = await AgentOfTest.start(world, folder);
  const post = async (path: string, body: object = {}) => {
    const { id } = (await agent.post<RunDocument>(path, body)).document;
    const ended = async () => {
      const { outcome, lead } = (await agent.get<RunDocument>(`runs/${id}`)).document;
      return outcome === 'running' ? null : String(lead);
    };
    return eventually('the run has ended', ended, { withinMs: 120_000 });
  };
  await harming('POST /api/v1/runs/{id}/resume', () => post('runs/deploy-1/resume'));
  await harming('POST /api/v1/runs/{id}/undo', () => post('runs/deploy-1/undo'));
  const { plan } = (await agent.post<RunDocument>('plans', { runbook: 'deploy' })).document;
  await harming('POST /api/v1/runs', () => post('runs', { plan }));
});

test('so do a failover of a stack, and its drill', async () => {
  await using world = new World();
  const folder = projectFolder(world, {});
  const stack = join(folder, '.rediscue');
  world.defer(() => {
    for (const pid of processesIn(stack)) process.kill(pid, 'SIGKILL');
  });
  const run = (line: string) => rediscue(world, line.split(' '), { folder, environment });
  expect(await run(`up --detach --yes --port ${await freePortBlock()}`)).toMatchObject({ status: 0 });
  const login = `AUTH admin ${(await secretsOf(stack)).admin}\r\n`;
  for (const [name, code] of [
    ['failover', 'HARMA'],
    ['drill failover', 'HARMB'],
  ] as const) {
    const { nodes } = await eventually(
      'the stack is healthy',
      async () => {
        const status = JSON.parse((await run('status --json')).stdout) as Status;
        return status.status === 'healthy' ? status : null;
      },
      { withinMs: 120_000 },
    );
    const port = nodes.find(({ role }) => role === 'replica')?.port ?? 0;
    const send = (line: string) => {
      const socket = connect(port, '127.0.0.1').on('error', () => undefined);
      socket.write(`${login}${line}\r\n`);
      return socket;
    };
    // An app gets errors from the time that the guard has read this server first.
    let seen = '';
    const monitor = send('MONITOR').on('data', (chunk) => {
      seen += chunk;
    });
    await eventually('the server is monitored', () => seen.startsWith('+OK\r\n+OK'));
    let app: Socket | null = null;
    const timer = setInterval(() => {
      if (!seen.includes('"INFO" "ALL"')) return;
      monitor.destroy();
      if (app === null || app.destroyed) app = send('PING').resume();
      app.write(`EVAL "${failing(code)}" 0\r\n`);
    }, 50);
    const ended = await run(`${name} --yes`).finally(() => {
      clearInterval(timer);
      app?.destroy();
    });
    expect(ended, name).toMatchObject({ status: 1, stderr: expect.stringContaining(`get ${code} errors`) });
    shown.add(name);
  }
}, 400_000);

test('no change was left out', () => {
  expect([...shown].toSorted()).toEqual(guarded.toSorted());
});
