import { existsSync, readFileSync, rmSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { can, eventually, World } from '../../../../testbed/index.ts';
import { decryptRecord } from '../../src/diagnose/sources/watched-app/container/streams.ts';
import { onTerminal } from '../on-terminal.ts';
import { apart, rediscue, runCommand } from '../run.ts';
import { ComposeShop } from './compose-shop.ts';

describe.skipIf(!can('containers') && !process.env.CI)('a copy of a container (needs podman and root)', () => {
  const world = new World();
  let shop: ComposeShop;
  beforeAll(async () => {
    shop = await ComposeShop.start(world);
    shop.declare('app');
    shop.write(
      'app.cjs',
      "const Redis = require('ioredis'), { hostname } = new URL(process.env.REDIS_URL);\n" +
        'const redis = new Redis({ host: hostname, retryStrategy: null });\n' +
        "process.stderr.write('started');\n" +
        "redis.on('error', () => {}).incr('hits').catch(() => {}).then(() => process.exit());\n",
    );
    await shop.run('app-1', 'app', ['node', 'app.cjs']);
    await shop.engine.becomes('app-1', 'exited');
  }, 120_000);
  afterEach(async () => expect(await shop.copies()).toEqual([]));
  afterAll(() => world.end(), 120_000);

  test('the question shows the command; a no starts nothing, and a yes shows the hidden fault', async () => {
    const ask = (keys: string) =>
      onTerminal(
        world,
        shop.folder,
        ['diagnose', '--service', 'app', '--budget', '60s'],
        { keys },
        '[y/N]',
        shop.options,
      );
    const no = await ask('n\r');
    expect(no.text).toMatch(/node app\.cjs\nThis is your real app[\s\S]*Start the copy\? \[y\/N\]/);
    expect(no.text).toContain('rediscue diagnose --service app --copy');
    expect([no.status, no.text.includes('started')]).toEqual([0, false]);
    const yes = await ask('y\r');
    expect(yes.status).toBe(1);
    expect(yes.text).toMatch(/started[\s\S]*in a copy of app-1[\s\S]*app\.cjs:2 +cache:6379 +NOAUTH/);
    expect(yes.text).not.toMatch(/\x1e|rediscue \d/);
  });

  test("the engine's socket is enough, as with Docker Desktop", async () => {
    const { status, codes, where, stdout, stderr } = await shop.diagnose(['--service', 'app', '--copy'], {
      through: apart,
    });
    expect([status, codes, where?.[0]]).toEqual([1, ['auth/password-missing'], 'app.cjs:2']);
    expect(stdout + stderr).not.toContain(shop.engine.password);
  });

  test.skipIf(!can('pythonClients') && !process.env.CI)(
    'Python works, as another user, and its password stays hidden',
    async () => {
      shop.write(
        'app.py',
        'import os, redis\nredis.from_url(os.environ["REDIS_URL"]).incr("hits")\nprint(os.environ["REDIS_URL"])\n',
      );
      await shop.run('python-1', null, ['/usr/bin/python3', 'app.py'], shop.urlOption, '--user=1234', '--read-only');
      const { status, report, stderr } = await shop.diagnose(['--container', 'python-1', '--copy']);
      expect([status, report.app]).toEqual([0, 'works']);
      expect(stderr).toContain('***@cache');
      expect(stderr).not.toContain(Buffer.from(shop.engine.password).toString('hex'));
    },
  );

  test('the server is checked while the copy still has its connections', async () => {
    shop.write(
      'pool.cjs',
      "if (!require('node:fs').existsSync('/.rediscue')) process.exit();\nprocess.on('SIGTERM', process.exit);\n" +
        "for (let n = 0; n < 20; n++) new (require('ioredis'))(process.env.REDIS_URL).get('a');\n",
    );
    await shop.run('pool-1', null, ['node', 'pool.cjs'], shop.urlOption);
    const { report } = await shop.diagnose(['--container', 'pool-1', '--copy']);
    expect(JSON.stringify(report.evidence)).toMatch(/"connected_clients":"?2\d/);
  });

  test.skipIf(!can('rubyClients') && !process.env.CI)('Ruby: localhost is the container itself', async () => {
    shop.write('app.rb', "require 'redis'\nRedis.new(host: '127.0.0.1').incr('hits') rescue nil\n");
    await shop.run('ruby-1', null, ['/usr/bin/ruby', 'app.rb']);
    const { serious, where } = await shop.diagnose(['--container', 'ruby-1', '--copy']);
    expect([serious[0]?.code, where]).toEqual(['config/localhost-in-container', ['app.rb:2']]);
    expect(serious[0]?.summary).toContain('Redis runs at cache:6379');
  });

  test.skipIf(!(can('pythonClients') && can('rubyClients')) && !process.env.CI)(
    'an entry point that copies its output to a file gets no password from the hooks',
    async () => {
      const { engine } = shop;
      shop.write(
        'tee.cjs',
        "const redis = new (require('ioredis'))(process.env.REDIS_URL);\nredis.incr('n').then(() => redis.quit());\n",
      );
      shop.write('tee.py', 'import os, redis\nredis.from_url(os.environ["REDIS_URL"]).incr("n")\n');
      shop.write('tee.rb', "require 'redis'\nRedis.new.incr('n')\n");
      shop.write(
        'entry.sh',
        'trap exit TERM; mkfifo /tmp/pipe; tee /tmp/log </tmp/pipe >&2 & exec 2>/tmp/pipe\n' +
          '[ -d /.rediscue ] || exit 0\n' +
          'node tee.cjs; /usr/bin/python3 tee.py; /usr/bin/ruby tee.rb; env >&2; echo finished >&2\n' +
          'until [ -e /tmp/read ]; do sleep 0.1; done\n',
      );
      await shop.run('tee-1', null, ['sh', 'entry.sh'], shop.urlOption);
      let [log, key] = ['', ''];
      const { status, report, stdout } = await shop.diagnose(['--container', 'tee-1', '--copy', '--keep'], {
        during: async () => {
          const copy = await eventually('there is a copy', async () => (await shop.copies())[0]);
          await engine.becomes(copy, 'running');
          const waitForLog = 'until grep -qs ^finished /tmp/log; do sleep 0.1; done; cat /tmp/log';
          log = await engine.inside(copy, ['sh', '-c', waitForLog]);
          key = (await engine.inside(copy, ['od', '-An', '-v', '-tx1', '/.rediscue/key'])).replace(/\s/g, '');
          // The copy may exit before the engine has answered.
          await engine.inside(copy, ['touch', '/tmp/read']).catch(() => undefined);
        },
      });
      expect([status, report.app]).toEqual([0, 'works']);
      for (const file of ['tee.cjs', 'tee.py', 'tee.rb']) expect(stdout).toContain(file);

      const records = [...log.matchAll(/rediscue \S+ ([\da-f]+)/g)].map(([, hex = '']) => Buffer.from(hex, 'hex'));
      expect(Buffer.concat(records).includes(engine.password)).toBe(false);
      expect(log).not.toContain(key);
      expect(new Set(records.map((record) => record.toString('hex', 0, 12))).size).toBe(records.length);
      // With the key, the same records do have the password, from each language.
      const plain = records.map((record) => decryptRecord(record, Buffer.from(key, 'hex'))).join('');
      const byProcess = plain.split('"event":"hello"').filter((events) => events.includes(engine.password));
      expect(byProcess.map((events) => /"by":"(\w+)"/.exec(events)?.[1])).toEqual(['node', 'python', 'ruby']);
    },
  );

  test('it has the networks and read-only mounts, no ports or names, and is removed after kill -9', async () => {
    const { engine } = shop;
    await engine.podman('network', 'create', '--subnet=10.93.9.0/24', 'second');
    const idle = ['sh', '-c', 'trap exit TERM; touch /app/written /data/written; while :; do sleep 0.1; done'];
    const options = ['--network=second', '--network-alias=web', '--publish=127.0.0.1:8080:80', '--volume=/data'];
    await shop.run('idle-1', 'idle', idle, ...options, '--env=OWN=1');
    await eventually('the original has written', () => existsSync(join(shop.folder, 'written')));
    rmSync(join(shop.folder, 'written'));
    await rediscue(world, ['diagnose', '--container', 'idle-1', '--copy', '--keep'], {
      ...shop.options,
      during: async (pid) => {
        const copy = await eventually('there is a copy', async () => (await shop.copies())[0]);
        await engine.becomes(copy, 'running');
        const [original, inspected] = JSON.parse(await engine.podman('inspect', 'idle-1', copy));
        expect(inspected.Image).toBe(original.Image);
        expect(inspected.Config.Env).toContain('OWN=1');
        expect(Object.keys(inspected.NetworkSettings.Networks).toSorted()).toEqual(['second', 'shop']);
        expect(JSON.stringify(inspected.NetworkSettings)).not.toMatch(/"web"|8080/);
        expect((await engine.inside(copy, ['mount'])).match(/ \/(?:app|data) type \S+ \(r[ow]/g)?.join()).toMatch(
          /^[^,]*\(ro,[^,]*\(ro$/,
        );
        expect(inspected.HostConfig.LogConfig.Type).toBe('none');
        process.kill(Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8')), 'SIGKILL');
      },
    });
    await eventually('the copy is removed', async () => (await shop.copies()).length === 0);
    expect(existsSync(join(shop.folder, 'written'))).toBe(false);
    expect(await engine.inside('idle-1', ['ls', '/data'])).toBe('written');
  });

  test('a copy that fails to start is removed, and so is one that an earlier run has left', async () => {
    await shop.engine.run('left', [`--label=rediscue.copy-by=${hostname()}:4194000`]);
    await shop.run('broken-1', null, ['/no/such/program']).catch(() => undefined);
    expect(await shop.diagnose(['--container', 'broken-1', '--copy'])).toMatchObject({
      status: 3,
      error: { code: 'diagnose/copy-failed' },
    });
  });

  test('never for production, the agent or an assistant', async () => {
    const words = ['--service', 'app', '--copy'];
    if (!process.env.RUN_PROGRAM) {
      const { stdout } = await runCommand(world, ['diagnose', '--json', ...words], shop.options);
      expect(JSON.parse(stdout).error.code).toBe('diagnose/app-not-typed');
    }
    shop.write('rediscue.yaml', 'targets:\n  main:\n    url: redis://cache:6379\n    environment: production\n');
    expect((await shop.diagnose(words)).error?.code).toBe('diagnose/no-copy-of-production');
    const { text } = await onTerminal(
      world,
      shop.folder,
      ['diagnose', '--service', 'app'],
      { keys: 'y\r' },
      '[y/N]',
      shop.options,
    );
    expect(text).toContain('Redis');
    expect(text).not.toMatch(/copy/);
  });
});
