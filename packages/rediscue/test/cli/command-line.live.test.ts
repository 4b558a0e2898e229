import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { can, eventually, freePort, listen, startServer, World } from '../../../../testbed/index.ts';
import { ErrorDocument, Report } from '../../src/diagnose/report/contract.ts';
import { apart, rediscue, runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const report = (text: string): Report => Report.parse(JSON.parse(text));

describe('exit status', () => {
  it('is 0 for a healthy server, in every format', async () => {
    const server = await startServer(world);
    const url = `redis://127.0.0.1:${server.port}`;
    expect(await rediscue(world, ['diagnose', url])).toMatchObject({ status: 0, stderr: '' });
    for (const format of ['text', 'json', 'markdown', 'junit', 'sarif']) {
      const run = await runCommand(world, ['diagnose', url, '--format', format]);
      expect({ format, status: run.status, stderr: run.stderr }).toEqual({ format, status: 0, stderr: '' });
      expect(run.stdout.length).toBeGreaterThan(50);
    }
  });

  it('is 1 for a fault, and what counts as one can be chosen', async () => {
    const port = await freePort();
    const run = await rediscue(world, ['diagnose', `redis://127.0.0.1:${port}`, '--json']);
    expect(run.status).toBe(1);
    expect(report(run.stdout)).toMatchObject({ status: 'down', rootCauses: [{ severity: 'critical' }] });
    expect(
      (await runCommand(world, ['diagnose', `redis://127.0.0.1:${port}`, '--fail-on', 'never', '--quiet'])).status,
    ).toBe(0);
  });

  it.each([
    [['diagnose', '--bugdet', '5s', '--json'], 'cli/unknown-option', 'Did you mean --budget?'],
    [['diagnose', '--budget', '5', '--json'], 'cli/bad-value', 'Add a unit: 5s or 5ms?'],
    [
      ['diagnose', '--format', 'sarif', '--json'],
      'cli/conflicting-options',
      '--json is the short form of --format json.',
    ],
    [['diagnose', '--project', '/nonexistent', '--json'], 'diagnose/no-project', null],
    [['diagnose', '--facts', '/nonexistent', '--json'], 'facts/unreadable', null],
    [['diagnose', '--cloud-facts', '/nonexistent', '--json'], 'cloud/facts-unreadable', null],
    [
      ['diagnose', '--facts', 'x', '--cloud-facts', 'y', '--json'],
      'cli/conflicting-options',
      'Saved facts include the cloud facts of that time.',
    ],
    [
      ['explain', 'auth/pasword-missing', '--json'],
      'explain/unknown-code',
      'Did you mean auth/password-missing, auth/password-wrong?',
    ],
    [['diagnos', '--json'], 'cli/unknown-command', 'Did you mean rediscue diagnose?'],
    [['shell', '--json'], 'cli/unknown-command', 'Did you mean rediscue cli?'],
    [['--foo', '--json'], 'cli/unknown-option', 'See all commands: rediscue --help'],
    [['--detach', 'start', '--json'], 'cli/unknown-option', 'Did you mean rediscue start --detach?'],
  ])('is 2 for the wrong call %j, which is told in JSON too', async (args, code, hint) => {
    const run = await runCommand(world, args);
    expect(run.status).toBe(2);
    expect(ErrorDocument.parse(JSON.parse(run.stdout)).error).toMatchObject({ code, exit: 2, hint });
    expect(run.stderr).toContain(code);
  });

  it('is 2 when nothing is named and nothing declared', async () => {
    writeFileSync(join(world.folder, 'package.json'), '{}');
    const run = await rediscue(world, ['diagnose', '--json'], { through: can('namespaces') ? apart : [] });
    expect(run.status).toBe(2);
    expect(ErrorDocument.parse(JSON.parse(run.stdout)).error.code).toBe('diagnose/no-target');
  });

  it('is 3 when no declared Redis could be checked, and the error holds what was found', async () => {
    const manifest = (host: string) => `apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers:
    - name: web
      image: shop:1
      env: [{ name: REDIS_URL, value: 'redis://${host}:6379' }]
`;
    writeFileSync(join(world.folder, 'pod.yaml'), manifest('cache.shop.internal'));
    const run = await runCommand(world, ['diagnose', '--json']);
    expect(run.status).toBe(3);
    const { error, report: found } = ErrorDocument.parse(JSON.parse(run.stdout));
    expect(error).toMatchObject({ code: 'diagnose/nothing-looked-at', exit: 3 });
    expect(found).toMatchObject({
      status: 'unknown',
      rootCauses: [],
      targets: [{ name: 'redis://cache.shop.internal:6379', looked: false }],
    });
    const text = await runCommand(world, ['diagnose']);
    expect(text).toMatchObject({
      status: 3,
      stdout: expect.stringContaining('? redis://cache.shop.internal:6379 could not be checked'),
    });
    // What the files show to be wrong counts.
    writeFileSync(join(world.folder, 'pod.yaml'), manifest('your-redis-host'));
    expect(await runCommand(world, ['diagnose'])).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('placeholder'),
    });
  });

  it.runIf(can('namespaces'))("is 3 for a deployment's files, and the hint names this machine's Redis", async () => {
    const container = "{ name: web, image: shop, env: [{ name: REDIS_URL, value: 'redis://cache.shop.internal' }] }";
    const pod = `apiVersion: v1\nkind: Pod\nmetadata: { name: web }\nspec:\n  containers:\n    - ${container}\n`;
    writeFileSync(join(world.folder, 'pod.yaml'), pod);
    const diagnoseBeside = async (port: number) => {
      const start = `redis-server --port ${port} --save '' --dir / >/dev/null &
        until redis-cli -p ${port} ping >/dev/null 2>&1; do sleep 0.05; done; "$@"`;
      const run = await rediscue(world, ['diagnose', '--json'], { through: [...apart, 'sh', '-c', start, 'sh'] });
      expect(run.status).toBe(3);
      return ErrorDocument.parse(JSON.parse(run.stdout)).error.hint;
    };
    expect(await diagnoseBeside(6379)).toContain('Redis is running on this machine. If your app runs on the host');
    // No client uses this port by default.
    expect(await diagnoseBeside(6380)).not.toContain('on this machine');
  });

  it('is 3 when the report cannot be written', async () => {
    const port = await freePort();
    const run = await rediscue(world, [
      'diagnose',
      `redis://127.0.0.1:${port}`,
      '--output',
      '/nonexistent/report.json',
      '--json',
    ]);
    expect(run.status).toBe(3);
    expect(ErrorDocument.parse(JSON.parse(run.stdout)).error.code).toBe('output/not-written');
  });

  it.each(['SIGINT', 'SIGTERM'] as const)('is 130 at once after %s, whatever hangs', async (signal) => {
    let isReached = false;
    const silent = await listen(world, () => {
      isReached = true;
    });
    let sentAt = 0;
    const run = await rediscue(world, ['diagnose', `redis://127.0.0.1:${silent.port}`, '--json', '--budget', '30s'], {
      during: async (pid) => {
        await eventually('it hangs', () => isReached);
        sentAt = performance.now();
        process.kill(pid, signal);
      },
    });
    // The promise is 100 ms, and the budget 30 s; the rest is for a busy machine.
    expect(performance.now() - sentAt).toBeLessThan(10_000);
    expect(run.status).toBe(130);
    expect(ErrorDocument.parse(JSON.parse(run.stdout)).error).toMatchObject({ code: 'cli/interrupted', exit: 130 });
    expect(run.stderr).not.toContain('test key');
  });

  it('mentions a test key after Ctrl-C, if one was sent', async () => {
    const server = await startServer(world);
    const client = await server.client();
    await client.call('CLIENT', 'PAUSE', '60000', 'WRITE');
    const run = await rediscue(world, ['diagnose', `redis://127.0.0.1:${server.port}`, '--budget', '30s'], {
      during: async (pid) => {
        await eventually('its write waits', async () => Number(await client.info('blocked_clients')) > 0);
        process.kill(pid, 'SIGINT');
      },
    });
    expect(run).toMatchObject({ status: 130, stderr: expect.stringContaining('test key') });
  });
});

describe('secrets', () => {
  it('never appear in any output, wherever they were planted', async () => {
    const password = world.secret();
    const wrong = world.secret();
    const server = await startServer(world, { config: { requirepass: password }, login: { password } });
    const facts = join(world.folder, 'facts.json');
    const planted: { url: string; environment: Record<string, string> }[] = [
      { url: `redis://:${password}@127.0.0.1:${server.port}`, environment: {} },
      { url: `redis://:${wrong}@127.0.0.1:${server.port}`, environment: {} },
      {
        url: `redis://:${wrong}#/?@127.0.0.1:${server.port}`,
        environment: { REDIS_URL: `redis://:${password}@127.0.0.1:${server.port}` },
      },
      {
        url: `redis://127.0.0.1:${server.port}?password=${wrong}`,
        environment: { REDIS_PASSWORD: password, REDIS_ADMIN_URL: `redis://:${password}@127.0.0.1:${server.port}` },
      },
      { url: `http://:${wrong}@127.0.0.1`, environment: {} },
    ];
    for (const { url, environment } of planted)
      for (const format of ['text', 'json', 'markdown', 'junit', 'sarif']) {
        const run = await runCommand(
          world,
          ['diagnose', url, '--format', format, '--verbose', '--save-facts', facts, '--budget', '3s'],
          {
            environment: { ...environment, REDISCUE_STACK: '1' },
          },
        );
        const all = run.stdout + run.stderr + readFileSync(facts, 'utf8');
        for (const secret of world.secrets)
          expect({ url, format, leaked: all.includes(secret) }).toEqual({ url, format, leaked: false });
      }
  });

  it('never appear in the message about a wrong call', async () => {
    const secret = world.secret();
    for (const args of [
      [`redis://:${secret}@host`],
      ['diagnose', `--password=${secret}`],
      ['--password', secret],
      ['diagnose', 'redis://h', '--budget', `redis://:${secret}@h`],
      ['explain', `redis://:${secret}@h`],
      ['explain', 'x/y', `redis://:${secret}@h`],
    ]) {
      const run = await runCommand(world, args, { environment: { REDISCUE_STACK: '1' } });
      expect(run.status).toBe(2);
      expect(run.stdout + run.stderr).not.toContain(secret);
    }
  });
});

describe('output', () => {
  it('goes to a private file named for its time, with a summary for the person', async () => {
    const server = await startServer(world);
    const folder = join(world.folder, 'reports');
    mkdirSync(folder);
    const run = await runCommand(world, [
      'diagnose',
      `redis://127.0.0.1:${server.port}`,
      '--format',
      'markdown',
      '--output',
      folder,
    ]);
    const [name = ''] = readdirSync(folder);
    expect(name).toMatch(/^rediscue-\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d\.\d{3}Z\.md$/);
    expect(statSync(join(folder, name)).mode & 0o777).toBe(0o600);
    expect(readFileSync(join(folder, name), 'utf8')).toMatch(/^# Healthy/);
    expect(run.stdout).toContain('Redis is working');
    expect(run.stderr).toContain(name);
  });

  it('is not cut when a slow reader takes a large report', async () => {
    const facts = {
      schema: 1,
      tool: 'rediscue test',
      takenAt: '2026-11-20T10:00:00.000Z',
      budgetMs: 1000,
      facts: [] as unknown[],
      notChecked: Array.from({ length: 20_000 }, (_, index) => ({ what: `thing ${index}`, why: 'x'.repeat(100) })),
    };
    const file = join(world.folder, 'facts.json');
    writeFileSync(file, JSON.stringify(facts));
    const command =
      `'${process.execPath}' '${join(import.meta.dirname, '../../bin/rediscue.js')}' diagnose --facts '${file}' ` +
      '--json | (sleep 0.5; cat)';
    const { stdout } = spawnSync('sh', ['-c', command], { encoding: 'utf8', maxBuffer: 1 << 26 });
    expect(report(stdout).notChecked).toHaveLength(20_000);
  });

  it('ends quietly when the reader goes away', async () => {
    const command =
      `'${process.execPath}' '${join(import.meta.dirname, '../../bin/rediscue.js')}' explain --list --json | head -c ` +
      '10';
    const { stdout, stderr } = spawnSync('sh', ['-c', command], { encoding: 'utf8' });
    expect({ stdout, stderr }).toEqual({ stdout: '{\n  "schem', stderr: '' });
  });

  it('shows nothing but errors when quiet', async () => {
    const server = await startServer(world);
    expect(await rediscue(world, ['diagnose', `redis://127.0.0.1:${server.port}`, '--quiet'])).toMatchObject({
      status: 0,
      stdout: '',
      stderr: '',
    });
    // Commands that have no way of their own to be quiet, as one that a schedule runs.
    const create = ['backup', 'create', `redis://127.0.0.1:${server.port}`];
    expect(await runCommand(world, [...create, '--quiet'])).toMatchObject({ status: 0, stdout: '', stderr: '' });
    expect(JSON.parse((await runCommand(world, [...create, '-q', '--json'])).stdout)).toMatchObject({ keys: 0 });
    await server.stop();
    expect(await runCommand(world, [...create, '--quiet'])).toMatchObject({
      status: 3,
      stderr: expect.stringContaining('server/unusable'),
    });
  });
});

describe('help', () => {
  it.each(
    [
      ['--help'],
      ['help'],
      ['help', 'diagnose'],
      ['diagnose', '--help'],
      ['explain', '-h'],
      ['completion', '--help'],
    ].map((args) => ({ args })),
  )('$args shows an example', async ({ args }) => {
    const run = await runCommand(world, args);
    expect(run.status).toBe(0);
    expect(run.stdout).toMatch(/^( {2,4}|Start.*: )(source <\()?rediscue \w/m);
    expect(run.stdout).not.toContain('\x1b');
  });

  it('prints the version', async () => {
    expect(await rediscue(world, ['--version'])).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^rediscue \d+\.\d+\.\d+\n$/),
      stderr: '',
    });
  });

  it('says what an old Node.js lacks, or hands over to the one of the checkout', () => {
    const old = spawnSync('sh', ['-c', 'command -v node'], {
      encoding: 'utf8',
      env: { PATH: '/usr/local/bin:/usr/bin' },
    }).stdout.trim();
    if (old === '') return;
    const { stdout, status } = spawnSync(old, [join(import.meta.dirname, '../../bin/rediscue.js'), '--version'], {
      encoding: 'utf8',
    });
    expect(status).toBe(0);
    expect(stdout).toMatch(/^rediscue /);
  });
});
