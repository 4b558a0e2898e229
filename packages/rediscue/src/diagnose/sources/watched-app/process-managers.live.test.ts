import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { eventually, World } from '../../../../../../testbed/index.ts';
import { appFolder, lines, observed } from './observe.fixture.ts';
import { refuseProcessManager } from './process-managers.ts';

const scripts = {
  start: 'npm run build && npm run serve',
  serve: 'cross-env NODE_ENV=production pm2 start app.js',
  predev: 'sudo systemctl start postgresql',
  dev: 'pm2 stop app; node app.js',
  loop: 'npm run loop; npm run loop',
};
const files = {
  'package.json': JSON.stringify({ scripts }),
  'deploy.sh': '#!/bin/sh\npm2 reload all\npm2 save\n',
  'entrypoint.sh': '#!/bin/sh\nservice redis-server start\nexec "$@"\n',
  'venv.sh': '#!/bin/sh\nbrew services start redis\n$VENV/bin/python app.py\n',
  'either.sh': '#!/bin/sh\nif [ -n "$LIVE" ]; then pm2 start app.js; else node app.js; fi\n',
};

test.each([
  ['pm2 restart app', 'pm2 logs'],
  ['npx -y pm2@latest startOrReload app.json', 'pm2 logs'],
  ['pnpm exec pm2 start app.js', 'pm2 logs'],
  ['npm start', 'pm2 logs'],
  ['./deploy.sh', 'pm2 logs'],
  ['sudo -u shop systemctl --user restart shop', 'journalctl --user -u shop'],
  ['supervisorctl restart web', 'supervisorctl tail -20000 web'],
  ['service shop restart', '--log'],
  ['npm run dev', null],
  ['npm run loop', null],
  ['./entrypoint.sh node app.js', null],
  ['./venv.sh', null],
  ['sh either.sh', null],
  ['node app.js pm2 start', null],
  ['./service start', null],
  ['forever app.js', null],
  ['pm2-runtime start app.js', null],
])('%s points to the log: %s', async (line, log) => {
  await using world = new World();
  const HOME = appFolder(world, files);
  const check = () => refuseProcessManager({ command: line.split(' '), environment: { HOME } }, HOME);
  if (log === null) expect(check).not.toThrow();
  else expect(check).toThrow(expect.objectContaining({ hint: expect.stringContaining(log) }));
});

test('pm2-runtime is refused beside a daemon', async () => {
  await using world = new World();
  const HOME = appFolder(world, { '.pm2/pm2.pid': '1' });
  expect(() => refuseProcessManager({ command: ['pm2-runtime', 'app.js'], environment: { HOME } }, HOME)).toThrow(
    'pm2',
  );
});

test('a pm2 that no script shows gets no hook to keep', async () => {
  await using world = new World();
  const folder = appFolder(world, {
    'app.js': "require('child_process').fork('bin/pm2', ['restart', 'all']);",
    'bin/pm2': 'const { PATH, HOME, PWD, ...rest } = process.env; console.log(JSON.stringify(rest));',
  });
  const environment = { NODE_OPTIONS: '--no-warnings', PYTHONPATH: 'src' };
  const { output } = await observed(folder, { environment });
  expect(JSON.parse(output)).toMatchObject(environment);
  expect(output).not.toMatch(/REDISCUE_|RUBYOPT/);
});

test.each([true, false])('the child of an earlier process is not stopped (own group: %s)', async (detached) => {
  await using world = new World();
  const folder = appFolder(world, {
    'manager.js': lines(
      "const fs = require('fs');",
      "require('net').createServer((socket) => socket.on('data', (text) => {",
      `  require('child_process').spawn('cat', { env: JSON.parse(text), detached: ${detached} })`,
      "    .on('spawn', () => socket.end()).on('exit', () => fs.writeFileSync('state', 'stopped'));",
      "})).listen('socket', () => fs.writeFileSync('state', 'running'));",
    ),
    'app.js': "require('net').connect('socket').resume().write(JSON.stringify(process.env));",
  });
  const manager = world.spawn(process.execPath, ['manager.js'], { cwd: folder });
  await eventually('the manager listens', () => existsSync(join(folder, 'state')));
  const { steps } = await observed(folder, { times: { limitMs: 10_000 } });
  // The guard sends its first signal after a second.
  await sleep(2000);
  expect([steps, manager.signalCode, readFileSync(join(folder, 'state'), 'utf8')]).toEqual([[], null, 'running']);
});
