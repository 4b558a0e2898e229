import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { can, eventually, World } from '../../../../testbed/index.ts';
import { Report } from '../../src/diagnose/report/contract.ts';
import { canImitateMac, Mac } from './mac.ts';

/** It sends GET again and again, and logs each refusal. */
const app = `const fs = require('fs');
const socket = require('net').connect(6379, '127.0.0.1');
setInterval(() => socket.write('GET visits\\r\\n'), 100);
socket.on('data', (reply) => {
  if (reply[0] === 45) console.error('ReplyError: ' + reply.toString().slice(1).trim());
  fs.writeFileSync(__filename + '.ready', '');
});`;

describe.runIf(canImitateMac() && can('lsof'))('the apps of a Mac', () => {
  let world: World;
  let mac: Mac;
  let folder: string;
  const serve = async (...options: string[]) => {
    await mac.run(['redis-server', '--daemonize', 'yes', '--pidfile', 'pid', '--logfile', 'server.log', ...options]);
    await eventually('it listens', () =>
      /Ready to accept/.test(readFileSync(join(world.folder, 'server.log'), 'utf8')),
    );
  };
  beforeEach(async () => {
    world = new World();
    mac = await Mac.start(world);
    mac.installTools();
    folder = join(world.folder, 'My Projects/café');
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'app.cjs'), app);
  });
  afterEach(() => world.end());

  function setUrl(url = 'redis://localhost:6379'): void {
    writeFileSync(join(folder, '.env'), `REDIS_URL=${url}\n`);
    writeFileSync(join(folder, 'package.json'), '{}');
  }

  async function start(command: string): Promise<void> {
    await mac.run(['sh', '-c', `(${command}) </dev/null >/dev/null 2>&1 &`], { folder });
    await eventually('it runs', () => readFileSync(join(folder, 'app.cjs.ready')));
  }

  const diagnose = async (where = folder) =>
    Report.parse(JSON.parse((await mac.rediscue(['diagnose', '--budget', '60s', '--json'], { folder: where })).stdout));

  test('one whose interpreter and script have spaces in their paths is seen without a connection', async () => {
    await serve();
    setUrl();
    const node = join(world.folder, 'Library/Application Support/fnm/bin/node');
    mkdirSync(dirname(node), { recursive: true });
    symlinkSync(process.execPath, node);
    const idle = "require('fs').writeFileSync('app.cjs.ready', ''); setTimeout(() => require('ioredis'), 600_000);";
    writeFileSync(join(folder, 'my app.cjs'), idle);
    await start(`REDIS_URL=redis://localhost:6390 '${node}' '${join(folder, 'my app.cjs')}'`);
    expect((await diagnose()).running?.apps).toMatchObject([
      { name: expect.stringMatching(/^node /), uses: [{ address: 'localhost:6390' }] },
    ]);
  });

  test('one outside of any project is found by its connection', async () => {
    await serve();
    await start('node app.cjs');
    const empty = join(world.folder, 'empty');
    mkdirSync(empty);
    const { stdout } = await mac.rediscue(['diagnose', '--budget', '60s'], { folder: empty });
    expect(stdout).toMatch(/✔ node \(PID \d+\) +127\.0\.0\.1:6379 +sent GET/);
  });

  test.each(['>app.log 2>&1', '2>&1 | /usr/bin/tee app.log'])('its errors are read from %s', async (output) => {
    await serve('--user', 'default', 'on', 'nopass', '~*', '+@all', '-get');
    setUrl();
    await start(`node app.cjs ${output}`);
    const { links } = await eventually('its start is over a second ago', async () => {
      const report = await diagnose();
      return report.running?.apps[0]?.errors.length ? report : null;
    });
    expect(links).toMatchObject([{ state: 'fails', witness: 'app' }]);
  });

  test('a server on another port is offered, and no second one', async () => {
    await serve();
    setUrl('redis://localhost:6390');
    const { stdout } = await mac.rediscue(['diagnose', '--budget', '60s'], { folder });
    expect(stdout).toContain('Redis is running on port 6379. Did you mean that one?');
  });
});
