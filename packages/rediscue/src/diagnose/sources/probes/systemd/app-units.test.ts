import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { reachableFrom } from '../host/mounts.ts';
import { appUnitsIn, installedServices, targetsOfUnits } from './app-units.ts';
import { earlyAppsIn } from './early-apps.ts';

test('a folder has the Redis of the service that runs in it', () => {
  const folder = mkdtempSync(join(tmpdir(), 'units-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (name: string, ...lines: string[]) =>
    writeFileSync(join(folder, name), ['[Service]', ...lines].join('\n'));
  mkdirSync(join(folder, 'shop.service.d'));
  write('shop.service', `WorkingDirectory=${folder}`, 'Environment=REDIS_HOST=localhost REDIS_PORT=1');
  write('shop.service.d/port.conf', 'Environment=REDIS_PORT=2');
  write('blog.service', 'WorkingDirectory=/srv/blog', 'Environment=REDIS_URL=redis://localhost:3');
  write('box.service', `WorkingDirectory=${folder}`, 'ExecStart=docker compose up', 'Environment=REDIS_HOST=redis');
  const targets = targetsOfUnits(folder, appUnitsIn(folder));
  expect(targets.map(({ fact }) => fact.addresses)).toMatchObject([[{ host: 'localhost', port: 2 }]]);
  expect(targets[0]?.fact.sources[0]?.place).toMatchObject({ file: join(folder, 'shop.service'), line: 3 });

  write('main.js');
  write('mail.service', `ExecStart=/usr/bin/node ${folder}/main.js`, 'Environment=REDIS_URL=redis://localhost:4');
  expect(appUnitsIn(folder).find(({ name }) => name === 'mail.service')?.folder).toBe(folder);

  write('mail.service', `ExecStart=/usr/bin/node ${folder}/main.js`);
  write('requirements.txt', 'flask');
  const mail = () => installedServices('/', undefined, folder).find(({ name }) => name === 'mail.service');
  expect(mail()?.isSetToUseRedis).toBe(false);
  write('requirements.txt', 'celery[redis]');
  expect(mail()).toMatchObject({ folder, isSetToUseRedis: true, place: 'elsewhere' });
});

test('the enabled instances of a template are services, and the template is none', () => {
  const folder = mkdtempSync(join(tmpdir(), 'units-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const lines = ['[Service]', 'WorkingDirectory=/srv/%i', 'Environment=REDIS_URL=redis://%i.example:6379'];
  writeFileSync(join(folder, 'shop@.service'), lines.join('\n'));
  expect(appUnitsIn(folder)).toEqual([]);
  for (const wants of ['multi-user.target.wants', 'shop.service.wants']) {
    mkdirSync(join(folder, wants));
    for (const name of ['shop@eu', 'shop@us', 'getty@tty1']) writeFileSync(join(folder, wants, `${name}.service`), '');
  }
  expect(appUnitsIn(folder).map(({ name, folder, targets }) => [name, folder, targets[0]?.fact.name])).toEqual([
    ['shop@eu.service', '/srv/eu', 'redis://eu.example:6379'],
    ['shop@us.service', '/srv/us', 'redis://us.example:6379'],
  ]);

  for (const [file, line] of [
    ['shop@eu.service.d/limits.conf', 'LimitNOFILE=9999'],
    ['shop@.service.d/override.conf', 'Environment=REDIS_URL=redis://all.example:6379'],
  ] as const) {
    mkdirSync(dirname(join(folder, file)));
    writeFileSync(join(folder, file), `[Service]\n${line}\n`);
  }
  expect(appUnitsIn(folder).map(({ targets }) => targets[0]?.fact.name)).toEqual([
    'redis://all.example:6379',
    'redis://all.example:6379',
  ]);
});

test("an app is early if it failed before Redis was ready, and doesn't wait for it", () => {
  const app = (name: string, state: string, exited: number, after = 'basic.target') =>
    `Id=${name}\nActiveState=${state}\nExecMainExitTimestampMonotonic=${exited}\nAfter=${after}`;
  const shown = [
    'Names=redis-server.service redis.service\nActiveEnterTimestampMonotonic=5000',
    app('early', 'failed', 4000),
    app('late', 'failed', 6000),
    app('stopped', 'inactive', 4000),
    app('never-ran', 'failed', 0),
    app('waits', 'failed', 4000, 'basic.target redis.service'),
  ];
  expect(earlyAppsIn(shown.join('\n\n'))).toEqual(['early']);
});

test('a service is left out only if its code or settings are on a network mount, and that mount is named', () => {
  const folder = mkdtempSync(join(tmpdir(), 'units-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const units = {
    shop: 'WorkingDirectory=/srv/shop\nReadWritePaths=/mnt/uploads\nExecStart=/bin/shop --files /mnt/uploads',
    blog: 'WorkingDirectory=-/mnt/code/blog',
    mail: 'WorkingDirectory=/srv/mail\nEnvironmentFile=-/mnt/secrets/mail.env',
  };
  for (const [name, lines] of Object.entries(units))
    writeFileSync(join(folder, `${name}.service`), `[Service]\n${lines}`);
  const mounts = ['uploads', 'code', 'secrets'].map((name) => ({
    point: `/mnt/${name}`,
    type: 'nfs4',
    readOnly: false,
  }));
  const skipped: string[] = [];
  const isReachable = reachableFrom('/', ({ what }) => skipped.push(what), mounts);
  expect(installedServices('/', isReachable, folder).map(({ name }) => name)).toEqual(['shop.service']);
  expect(skipped.toSorted()).toEqual(['the settings and logs in /mnt/code', 'the settings and logs in /mnt/secrets']);
});
