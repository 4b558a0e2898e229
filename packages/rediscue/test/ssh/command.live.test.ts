import { appendFileSync, copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { can, eventually, type SshHost, startServer, startSshHost, World } from '../../../../testbed/index.ts';
import { version } from '../../src/common/version.ts';
import { onTerminal } from '../on-terminal.ts';
import { type RunOptions, rediscue } from '../run.ts';

const withNode = { node: process.execPath };
const ssh = (world: World, { environment }: SshHost, words: readonly string[], options: RunOptions = {}) =>
  rediscue(world, ['ssh', ...words], { ...options, environment: { ...environment, ...options.environment } });

/** The argument lists of all processes of both sides. */
const argumentLists = (): string[] =>
  readdirSync('/proc').flatMap((pid) => {
    try {
      return /^\d+$/.test(pid) ? readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ') : [];
    } catch {
      return [];
    }
  });

/** A Redis that only the far machine reaches. */
async function farRedis(world: World, { network }: SshHost, password?: string) {
  const { port } = await startServer(world, {
    through: network.exec,
    ready: false,
    config: password === undefined ? {} : { requirepass: password },
  });
  const cli = (...words: string[]) =>
    network.run('env', `REDISCLI_AUTH=${password ?? ''}`, 'redis-cli', '-p', String(port), ...words);
  await eventually('Redis answers', () => cli('ping').includes('PONG'));
  return { url: `redis://${password === undefined ? '' : `:${password}@`}127.0.0.1:${port}`, cli };
}

const clientsOf = (redis: { cli(...words: string[]): string }): number =>
  Number(/connected_clients:(\d+)/.exec(redis.cli('info', 'clients'))?.[1]) - 1;

describe.skipIf(!can('sshd'))('rediscue ssh', () => {
  test('passes on the output and the exit code, with one login, and copies only once', async () => {
    await using world = new World();
    const host = await startSshHost(world, withNode);
    writeFileSync(join(world.folder, '.env'), 'REDIS_URL=redis://near.invalid\n');
    const environment = { REDIS_URL: 'redis://near.invalid' };
    const first = await ssh(world, host, ['far', '--', 'diagnose', '--json'], { environment });
    expect(first.status, first.stderr).toBe(2);
    expect(JSON.parse(first.stdout).error.code).toBe('diagnose/no-target');
    expect(first.stderr).toContain("ssh far 'rm -r /home/far/.local/share/rediscue'");
    expect(first.stderr).toContain('This ran on far. Paste its commands there, not here.');
    expect(host.logins()).toBe(1);

    const second = await ssh(world, host, ['--quiet', 'far', '--', '--version']);
    expect(second).toMatchObject({ status: 0, stdout: `rediscue ${version}\n`, stderr: '' });
    expect(readdirSync(join(host.home, '.local/share/rediscue'))).toEqual([expect.stringContaining(`${version}-`)]);
    expect(readdirSync(host.home).toSorted()).toEqual(['.cache', '.local']);
    expect(host.run('ls -A /dev/shm /tmp /var/tmp')).not.toContain('rediscue');
  });

  test.each(['/bin/bash', '/bin/zsh', '/bin/dash'])('arguments and input arrive as typed: %s', async (shell) => {
    await using world = new World();
    const host = await startSshHost(world, { ...withNode, shell });
    const word = `a b'"$HOME\`id\`\\n!*ü;%s`;
    const { status, stderr } = await ssh(world, host, ['far', '--', 'history', word]);
    expect(status).toBe(2);
    expect(stderr).toContain(word);
    const input = 'NOAUTH Authentication required.\n';
    expect((await ssh(world, host, ['far', '--', 'explain'], { input })).stdout).toContain('password');
  });

  test('a printed command works in any shell of that host', async () => {
    await using world = new World();
    const host = await startSshHost(world, withNode);
    const { stderr } = await ssh(world, host, ['far', '--', 'backup', 'nonsense']);
    const [, printed = ''] = /See all commands:\s+(\S+ backup --help)/.exec(stderr) ?? [];
    expect(printed).toMatch(/^\/home\/far\/.*\/bin\/rediscue backup --help$/);
    expect(host.run(printed)).toContain('backup create');
  });

  test.each(['far', 'behind'])(
    'Ctrl-C reaches the command on %s, and no argument list has its password',
    async (to) => {
      await using world = new World();
      const host = await startSshHost(world, withNode);
      const password = world.secret();
      const redis = await farRedis(world, host, password);
      const words = ['diagnose', redis.url, '--window', '60s'];
      // The message mentions the test key only if it was written, so both runs are interrupted after that.
      const haveWritten = (runs: number) =>
        eventually('it has written its test key', () =>
          redis.cli('info', 'commandstats').includes(`_set:calls=${runs},`),
        );
      const { status, stderr } = await ssh(world, host, [to, '--', ...words], {
        isJob: true,
        during: async (pid) => {
          await haveWritten(1);
          expect(argumentLists().filter((line) => line.includes(password))).toEqual([expect.stringContaining(' ssh ')]);
          process.kill(-pid, 'SIGINT');
        },
      });
      const local = await rediscue(world, words, {
        through: host.network.exec,
        during: async (pid) => {
          await haveWritten(2);
          process.kill(pid, 'SIGINT');
        },
      });
      expect(status, stderr).toBe(130);
      expect(local.status).toBe(130);
      expect(stderr).toContain(local.stderr.trim());
    },
  );

  test.each(['near side', 'connection'])('a command that only watches stops if the %s is killed', async (what) => {
    await using world = new World();
    const host = await startSshHost(world, withNode);
    const password = world.secret();
    const redis = await farRedis(world, host, password);
    const { status, stderr } = await ssh(world, host, ['far', '--', 'watch', redis.url], {
      during: async (pid) => {
        await eventually('it is connected', () => clientsOf(redis) > 0);
        expect(argumentLists().filter((line) => line.includes(password))).toEqual([expect.stringContaining(' ssh ')]);
        const [master] = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ');
        process.kill(what === 'connection' ? Number(master) : pid, 'SIGKILL');
      },
    });
    if (what === 'connection') expect([status, stderr]).toEqual([3, expect.stringContaining('to far was lost')]);
    await eventually('it has stopped', () => clientsOf(redis) === 0);
    await eventually('nothing is left', () => host.run('ls -A /dev/shm') === '');
  });

  test('on a terminal, the far command asks its question, and Ctrl-C cancels it', async () => {
    await using world = new World();
    const host = await startSshHost(world, withNode);
    const redis = await farRedis(world, host);
    redis.cli('set', 'cache:1', 'x');
    const answer = (keys: string) =>
      onTerminal(world, world.folder, ['ssh', 'far', '--', 'keys', 'delete', 'cache:*', redis.url], { keys }, '[y/N]', {
        environment: host.environment,
      });
    expect(await answer('\x03')).toMatchObject({ status: 130, text: expect.stringContaining('Nothing was changed') });
    expect(redis.cli('dbsize')).toBe('1\n');
    expect((await answer('y\r')).status).toBe(0);
    expect(redis.cli('dbsize')).toBe('0\n');
  });

  test('a command that a signal ends has the exit code that it has locally', async () => {
    await using world = new World();
    const tools = { 'redis-cli': `PATH='${process.env.PATH}' exec redis-cli "$@"` };
    const host = await startSshHost(world, { ...withNode, tools });
    const redis = await farRedis(world, host);
    const words = ['ssh', 'far', '--', 'cli', '--target', redis.url, 'monitor'];
    expect((await onTerminal(world, world.folder, words, { keys: '\x03' }, 'OK', host)).status).toBe(130);

    await eventually('it has stopped', () => clientsOf(redis) === 0);
    const killed = await ssh(world, host, ['far', '--', 'watch', redis.url], {
      during: async () => {
        await eventually('it is connected', () => clientsOf(redis) > 0);
        host.run('kill -KILL $(cat /dev/shm/rediscue-call.*/pid)');
      },
    });
    expect([killed.status, killed.stderr]).toEqual([137, expect.stringContaining('Killed')]);
  });

  test("a command that ssh couldn't start isn't said to have run", async () => {
    await using world = new World();
    const host = await startSshHost(world, { ...withNode, config: ['MaxSessions 1', 'AuthorizedKeysFile once'] });
    // As with a one-time password, only the first login works.
    copyFileSync(join(host.home, '../authorized'), join(host.home, 'once'));
    writeFileSync(join(host.home, '.bashrc'), 'rm -f once\n');
    const { status, stderr } = await ssh(world, host, ['far', '--', '--version']);
    expect([status, stderr]).toEqual([3, expect.stringContaining('MaxSessions')]);
    expect(stderr).not.toContain('This ran on');
  });

  test.each([
    ['/bin/bash', '.profile'],
    ['/bin/zsh', '.zshrc'],
    ['/bin/dash', '.profile'],
  ])('the shell %s has `rediscue`, also if %s sets the PATH again', async (shell, file) => {
    await using world = new World();
    const host = await startSshHost(world, { ...withNode, shell, tools: { sudo: 'PATH=/usr/bin:/bin; "$@"' } });
    writeFileSync(join(host.home, file), "PATH=/home/tools; PS1='mine> '\n");
    const keys = 'rediscue backup nonsense; sudo rediscue --version; exit 7\r';
    const { status, text } = await onTerminal(world, world.folder, ['ssh', 'far'], { keys }, 'mine> ', host);
    expect(status, text).toBe(7);
    expect(text).toContain('See all commands: rediscue backup --help');
    expect(text).toContain(`rediscue ${version}\n`);

    const piped = await ssh(world, host, ['far'], { input: 'rediscue --version\n' });
    expect(piped).toMatchObject({ status: 0, stdout: `rediscue ${version}\n` });
  });

  test.for(['/bin/bash', '/usr/bin/fish'])('sudo finds `rediscue` after its options: %s', async (shell, { skip }) => {
    skip(!existsSync(shell));
    await using world = new World();
    const host = await startSshHost(world, { ...withNode, shell, tools: { sudo: 'echo "$@"' } });
    writeFileSync(join(host.home, '.profile'), 'PATH=/home/tools\n');
    const input = 'sudo rediscue diagnose\nsudo -E -u rediscue rediscue up\nsudo systemctl restart rediscue\n';
    const { stdout } = await ssh(world, host, ['far'], { input });
    expect(stdout.replace(/\/home\/\S+\/bin\//g, 'BIN/')).toBe(
      'BIN/rediscue diagnose\n-E -u rediscue BIN/rediscue up\nsystemctl restart rediscue\n',
    );
  });

  test('a profile that starts another shell leaves `rediscue` on the PATH', async () => {
    await using world = new World();
    const host = await startSshHost(world, withNode);
    writeFileSync(join(host.home, '.profile'), "PS1='mine> ' exec /bin/sh\n");
    const keys = 'rediscue --version; exit\r';
    const { text } = await onTerminal(world, world.folder, ['ssh', 'far'], { keys }, 'mine> ', host);
    expect(text).toContain(`rediscue ${version}\n`);
  });

  test("the user's shared connection is used, and what a configuration adds to a login is no obstacle", async () => {
    await using world = new World();
    const host = await startSshHost(world, withNode);
    writeFileSync(join(host.home, '.bashrc'), 'printf Welcome >&2; echo Hello; export TMOUT=1\n');
    appendFileSync(host.configFile, 'ControlMaster auto\nControlPath near/shared\nControlPersist 60\n');
    host.run('true');
    appendFileSync(host.configFile, 'RemoteCommand tmux attach\nRequestTTY force\n');
    const { status, stdout } = await ssh(world, host, ['far', '--', '--version']);
    expect([status, stdout]).toEqual([0, `Hello\nrediscue ${version}\n`]);
    expect(host.logins()).toBe(1);
  });

  test('a failed login and an account without a shell exit with 3', async () => {
    await using world = new World();
    const host = await startSshHost(world, { shell: '/usr/sbin/nologin' });
    const refused = await ssh(world, host, ['stranger@far']);
    expect([refused.status, refused.stderr]).toEqual([3, expect.stringMatching(/Permission denied.*couldn't log in/s)]);
    const bastion = await ssh(world, host, ['far']);
    expect([bastion.status, bastion.stderr]).toEqual([3, expect.stringMatching(/can't run a shell.*ssh -N -L/s)]);
  });
});

test.each([
  [['--', '-oProxyCommand=id'], 'needs HOST'],
  [['-p', '2222', 'db1'], 'ssh://admin@db1:2222'],
  [['db1', 'diagnose'], 'Put `--` before'],
  [['db1', 'diagnose', '--json'], 'Put `--` before'],
  [['db1:22'], 'ssh/bad-host'],
  [['a@-oProxyCommand=id'], 'ssh/bad-host'],
  [['db1$(id)'], 'ssh/bad-host'],
  [['ssh://admin:hunter2@db1'], 'ssh/bad-host'],
  [['db1', '--node', 'missing.tar.gz'], 'ssh/bad-node-file'],
])('ssh %j is refused before ssh runs', async (words, expected) => {
  await using world = new World();
  const { status, stderr } = await rediscue(world, ['ssh', ...words], { environment: { PATH: world.folder } });
  expect([status, stderr.replace(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(expected)]);
  expect(stderr).not.toContain('hunter2');
});
