import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { eventually, freePort, freePortBlock, World } from '../../../../testbed/index.ts';
import { commandNames } from '../../src/cli/registry.ts';
import { program, type Run, type RunOptions } from '../run.ts';
import type { Machine } from './machine.ts';

/** A project whose sockets have paths of more than 104 bytes. It adds the commands that it runs to `called`. */
function projectOn(machine: Machine, world: World, called: Set<string | undefined>) {
  const folder = join(world.folder, 'project-'.repeat(12));
  mkdirSync(folder);
  const wordsOf = (line: string | string[]): string[] => {
    const args = typeof line === 'string' ? line.split(' ') : line;
    called.add([args.slice(0, 2).join(' '), args[0] ?? ''].find((name) => commandNames.includes(name)));
    return args;
  };
  /** Runs a command that must print this, and exit with this status. */
  const call = async (line: string | string[], says: RegExp, status = 0, options: RunOptions = {}): Promise<string> => {
    const run = await machine.rediscue(wordsOf(line), { folder, ...options });
    const output = `${run.stdout}${run.stderr}`;
    expect(run.status, `${line}\n${output}`).toBe(status);
    expect(output, String(line)).toMatch(says);
    return output;
  };
  /** Starts a command that goes on until it is stopped. */
  const start = async (line: string) => {
    const file = join(world.folder, 'pid');
    writeFileSync(file, '');
    const command = ['sh', '-c', 'echo $$ >"$0"; exec "$@" 2>&1', file, machine.node, ...program.slice(1)];
    let output = '';
    const ended = machine.run([...command, ...wordsOf(line)], { folder, onStdout: (text) => (output += text) });
    const pid = await eventually('it has started', () => Number(readFileSync(file, 'utf8')));
    return {
      says: (pattern: RegExp) =>
        eventually(`${line} says ${pattern}`, () => pattern.exec(output) ?? Promise.reject(new Error(output))),
      stop: async (signal: 'TERM' | 'KILL'): Promise<Run> =>
        (await Promise.all([ended, machine.signal(pid, signal)]))[0],
    };
  };
  /** Repeats a command until it prints this. A failure shows its last output. */
  const until = (line: string, says: RegExp) =>
    eventually(
      `${line} says ${says}`,
      async () => {
        const { stdout, stderr } = await machine.rediscue(wordsOf(line), { folder });
        return says.exec(stdout) ?? Promise.reject(new Error(`\n${stdout}${stderr}`));
      },
      { withinMs: 120_000 },
    );
  return { machine, folder, call, start, until };
}

/** Redis' own client may not be on the machine's PATH. */
const withClient: RunOptions = { environment: { PATH: process.env.PATH ?? '' } };

/** Defines tests that run each command once, as a user would type it. */
export function testEveryCommand(startMachine: (world: World) => Promise<Machine>): void {
  const called = new Set<string | undefined>();
  const projectIn = async (world: World) => projectOn(await startMachine(world), world, called);

  test.concurrent('the commands of a stack, its backups and its agent work', async () => {
    await using world = new World();
    const { machine, folder, call, start, until } = await projectIn(world);
    writeFileSync(join(folder, 'rediscue.yaml'), 'watch:\n  procedure: {}\n');
    await call(`up --detach --yes --port ${await freePortBlock()}`, /Redis is ready/);
    await call('status', /healthy/);
    await call(['exec', '--', 'sh', '-c', 'echo "$REDIS_PORT"'], /^\d+\n$/);
    await call('cli MSET a 1 b 2 c 3', /OK/, 0, withClient);
    await call('connect node', /createSentinel/);
    await call('logs node-1', /Ready to accept/);
    // Other tests start beside this one, and the usual budget is too short for six servers then.
    await call('diagnose --budget 60s', /Redis is working/);
    await call('backup create', /3 keys/);
    await call('failover --yes', /is now the primary/);
    await call('drill failover --yes', /node-\d/);
    await call('drill zone --dry-run', /node-\d/);
    await call('backup restore latest --dir .rediscue/node-1/data --yes', /backup\/folder-in-use/, 2);

    const agent = await start('watch --port 0');
    const [link] = await agent.says(/http:\S+\/login\?code=\S+/);
    const login = `const { headers } = await fetch(process.argv[1], { redirect: 'manual' });
      const cookie = headers.getSetCookie()[0].split(';')[0];
      const ask = async (path, headers) => (await fetch(new URL(path, process.argv[1]), { headers })).status;
      console.log(await ask('/api/v1/status', { cookie }), await ask('/api/v1/status', {}));`;
    expect((await machine.run([machine.node, '--input-type=module', '-e', login, link])).stdout).toBe('200 401\n');
    expect((await until('alerts', /^.*Nothing is wrong.*$/s))[0]).not.toContain("isn't running");
    await call('watch --port 0', /watch\/folder-in-use/, 3);
    await call('watch open', /^http:\S+\/login\?code=\S+\n$/);
    await call('pause --for 1m', /paused/);
    await call('pause end', /no longer paused/);
    await call('pause end', /Nothing is paused/);
    await call('silence --rule memory-near-limit --for 1h', /is silenced/);
    await call('silence end', /Nothing is silenced/);
    await call('logs search no-such-word', /No line/, 1);
    await call('down', /Stopped node-1/);
    const [, id] = await until('incidents', /^([\da-f]{8}) .*stopped/m);
    await call(`incidents ack ${id}`, /Acknowledged/);
    await until(`incidents procedure ${id}`, /./);
    await call(`incidents assign ${id} ana`, /Recorded/);
    await call(`incidents progress ${id} restarting`, /Recorded/);
    await call('incidents note restarted', /timeline/);
    await call(`incidents report ${id}`, /What happened/);
    await call('incidents report latest', /What happened/);
    await call(`incidents done ${id}`, /follow-ups/);
    await call(`incidents sign-off ${id}`, /Nobody has to sign off/, 2);
    await call(`incidents export ${id} --to github:example/shop`, /GITHUB_TOKEN/, 2);
    await agent.stop('KILL');
    await call('alerts', /isn't running/, 1);

    await call('backup restore latest --dir .rediscue/node-1/data --yes', /Restored/);
    await call('down --delete-data --yes', /deleted/);
  });

  test.concurrent("the commands for somebody's own server work", async () => {
    await using world = new World();
    const { machine, folder, call, start } = await projectIn(world);
    const [app, admin] = [world.secret(), world.secret()];
    const port = await freePort();
    const users = `requirepass ${admin}\nuser app on >${app} ~* &* +@all\nuser reader on nopass ~* +@read\n`;
    writeFileSync(
      join(world.folder, 'redis.conf'),
      `port ${port}\nbind 127.0.0.1\nmaxmemory 100mb\nrepl-diskless-sync-delay 0\n${users}`,
    );
    const env = `REDIS_URL=redis://app:${app}@127.0.0.1:${port}\nREDIS_ADMIN_URL=redis://:${admin}@127.0.0.1:${port}\n`;
    writeFileSync(join(folder, '.env'), env, { mode: 0o600 });
    // It ends with the world.
    void machine.run([machine.server, 'redis.conf']);
    const fill = ['redis-cli', '-p', String(port), '-e', 'MSET', 'a:1', '1', 'b:1', '2', 'c:1', '3'];
    const environment = { ...withClient.environment, REDISCLI_AUTH: admin };
    await eventually('the server has keys', async () => (await machine.run(fill, { environment })).status === 0);

    await call('keys', /3 keys/);
    await call('top --once --window 1s', /commands\/s/);
    await call('backup create', /3 keys/);
    await call('backup list', /1 backup/);
    await call('backup show latest', /3 keys/);
    await call('backup verify latest', /All data matches/);
    await call('backup restore latest --dir restored --yes', /Restored/);
    await call('backup prune --dry-run', /keep/);
    await call('drill restore', /All data matches/);
    await call('drill history', /1 drill/);
    const archive = await start('archive');
    await archive.says(/./);
    expect((await archive.stop('TERM')).status).toBe(0);
    await call('backup timeline', new RegExp(`:${port}`));

    await call('keys expire a:* --in 1d --yes', /1 key/);
    const [file] = /deleted-keys\/\S+/.exec(await call('keys delete b:* --yes', /Deleted 1 key/)) ?? [];
    await call(`keys load ${file} --yes`, /0 errors/);

    await call('config plan maxmemory=200mb', /200 MiB/);
    await call('config apply maxmemory=200mb --confirm-within 10m --yes', /unless you confirm/);
    await call('run confirm', /Done/);
    await call('undo --yes', /Undone/);
    await call('config drift', /what the files? says?/);
    await call('acl propose app --observe 1s', /No client/, 1);
    await call('acl plan reader -keys --observe 1s', /reader/);
    await call('acl apply reader -keys --observe 1s --yes', /reader/);
    await call('undo --yes', /Undone/);
    await call('acl drift', /users/);
    await call('drill rotation --yes', /No client was refused/);
    await call('acl rotate --yes', /\.env/);
    await call('run raise-memory-limit --set to=300MiB --yes', /300 MiB/);
    await call('history', /raise-memory-limit-1/);
    await call('undo --yes', /Undone/);
    for (const command of ['confirm', 'resume', 'stop']) await call(`run ${command}`, /run\/nothing-to-do/, 2);
    await call('config apply hz=20 --yes', /hz/);
    await call('history', /config-2/);
    await call('undo --yes', /Undone/);
    await call('run rehearse delete-keys c:*', /delete-keys works/);
    await call('verify --category foundation', /Foundation/);
    await call('verify smoke', /✔ redis/, 1);
  });

  test.concurrent('the commands that need no server work', async () => {
    await using world = new World();
    const { call } = await projectIn(world);
    for (const group of ['config', 'acl', 'backup', 'drill']) await call(`${group} --help`, /Usage/);
    await call('help', /diagnose/);
    await call('completion bash', /rediscue/);
    await call('explain memory/near-limit', /What to do/);
    await call('explain NOAUTH Authentication required.', /needs a password/);
    await call('init', /Wrote rediscue\.yaml/);
    await call('render compose', /compose\.yaml/);
    await call('audit', /No serious problem/);
    await call('run lint', /no runbooks/);
    await call('watch test-alert', /No channel/, 1);
    await call('watch notify slack', /watch\/channel-url/, 2);
    await call('watch unit', /rediscue/);
    await call('ssh user:secret@db1', /isn't a host/, 2);
    await call('mcp', /"result"/, 0, { input: `${JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'ping' })}\n` });
    await call(`mcp approve ${'0'.repeat(32)}`, /mcp\/no-terminal/, 2);
  });

  test('no command was left out', () => {
    expect(commandNames.filter((name) => !called.has(name))).toEqual([]);
  });
}
