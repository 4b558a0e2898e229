import { lstat, mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { runCommand } from '../../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const at = (path: string) => join(world.folder, path);
const render = (...args: string[]) => runCommand(world, ['render', ...args]);

test('an edited file is shown without its secrets, not overwritten unasked, and kept beside the new one', async () => {
  expect((await render('compose')).status).toBe(0);
  const file = at('deploy/compose/server/redis.conf');
  const rendered = await readFile(file, 'utf8');
  const edited = `${rendered.replace('timeout 0', 'timeout 60')}masterauth hunter2hunter2\n`;
  await writeFile(file, edited);

  const planned = await render('compose', '--dry-run');
  expect(planned.stdout).toContain('-timeout 60\n+timeout 0\n');
  expect(planned.stdout).not.toContain('hunter2');
  expect(await readFile(file, 'utf8')).toBe(edited);

  const refused = await render('compose', '--json');
  expect(refused.status).toBe(2);
  expect(JSON.parse(refused.stdout)).toMatchObject({ error: { code: 'render/edited' } });
  expect(await readFile(file, 'utf8')).toBe(edited);

  expect((await render('compose', '--yes')).stdout).toContain(
    'Your version is in deploy/compose/server/redis.conf.before-render.',
  );
  expect(await readFile(file, 'utf8')).toBe(rendered);
  expect(await readFile(`${file}.before-render`, 'utf8')).toBe(edited);
});

test('passwords are made once, and never printed', async () => {
  await render('compose');
  const password = await readFile(at('deploy/compose/secrets/app'), 'utf8');
  const { stdout } = await render('compose');
  expect(stdout).toMatch(/kept +6 secrets/);
  expect(await readFile(at('deploy/compose/secrets/app'), 'utf8')).toBe(password);
  const printed = await render('compose', '--out', '-');
  expect(printed.stdout).toContain('# compose.yaml\n');
  expect(printed.stdout).not.toContain('# secrets/app\n');
  expect((await lstat(at('deploy/compose/secrets'))).mode & 0o777).toBe(0o700);
});

test.each(['compose', 'systemd', 'kubernetes'])('%s: the command for the whole URL can be pasted', async (format) => {
  await render(format, '--out', 'my files');
  const { stdout } = await render('env');
  const [command = ''] = /^ {2}awk .*$/m.exec(stdout) ?? [];
  const paste = () => world.run('sh', ['-c', `cd "$0" && ${command}`, world.folder]);
  const [, bare] = /^REDIS_URL=(.*)$/m.exec(await readFile(at('.env.production'), 'utf8')) ?? [];
  const file = at('my files/secrets/app');
  expect(paste().trim()).toBe(bare?.replace('//', `//app:${await readFile(file, 'utf8')}@`));
  // All that the start scripts allow.
  await writeFile(file, 'a._~+/=@%41:,-\n');
  expect(decodeURIComponent(new URL(paste()).password)).toBe('a._~+/=@%41:,-');
  await rm(file);
  expect(paste).toThrow('secrets/app');
});

test('several formats get a folder each', async () => {
  const { stdout } = await render('compose', 'systemd', '--out', 'all', '--json');
  expect(JSON.parse(stdout).formats).toMatchObject([
    { folder: 'all/compose' },
    { folder: 'all/systemd', next: ['sudo sh all/systemd/install.sh'] },
  ]);
});

test('what cannot be written to is named, and nothing is changed', async () => {
  await writeFile(at('taken'), 'mine');
  const { status, stderr } = await render('compose', '--out', 'taken/deeper');
  expect({ status, stderr }).toMatchObject({
    status: 3,
    stderr: expect.stringMatching(/taken.*folder.*\nNothing was changed/),
  });
  expect((await render('compsoe')).stderr).toContain('Did you mean compose?');
});

test('a link keeps pointing where it points', async () => {
  await mkdir(at('deploy/compose'), { recursive: true });
  await writeFile(at('shared.yaml'), 'old\n');
  await symlink(at('shared.yaml'), at('deploy/compose/compose.yaml'));
  expect((await render('compose', '--yes')).status).toBe(0);
  expect((await lstat(at('deploy/compose/compose.yaml'))).isSymbolicLink()).toBe(true);
  expect(await readFile(at('shared.yaml'), 'utf8')).toContain('services:');
});

test.each([
  ['prometheus', '{}', "check config 'my files'/prometheus/"],
  ['systemd', '{ deploy: { hosts: [localhost] } }', 'install.sh localhost'],
  ['compose', '{ deploy: { agent: { image: "a:1" } } }', "'my files'/compose.yaml exec"],
])('the commands that %s prints name the real folder and machine', async (format, stack, command) => {
  await writeFile(at('rediscue.yaml'), `stack: ${stack}`);
  expect((await render(format, '--out', 'my files', '--json')).stdout).toContain(command);
});

test("another topology doesn't get the chart's number of replicas", async () => {
  await writeFile(at('rediscue.yaml'), 'stack: { topology: standalone }');
  await writeFile(at('values.yaml'), 'architecture: replication\nreplica: { replicaCount: 3 }\n');
  expect((await render('kubernetes', '--from', 'values.yaml', '--out', '-')).stdout).toContain('replicas: 1\n');
});
