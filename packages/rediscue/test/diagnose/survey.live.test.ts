import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { can, World } from '../../../../testbed/index.ts';
import { Report } from '../../src/diagnose/report/contract.ts';
import { apart, rediscue } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

/** Diagnoses without a URL, on a machine whose only server runs in the folder `data`. */
async function diagnose(data: string, options: string, isProject: boolean) {
  const folder = join(world.folder, 'shop');
  for (const each of ['.', data]) mkdirSync(join(folder, each), { recursive: true });
  const script = `${isProject ? 'echo {} >package.json' : ''}
    redis-server --bind 127.0.0.1 --dir ${data} --daemonize yes ${options} >/dev/null
    until redis-cli ping >/dev/null 2>&1; do sleep 0.05; done
    "$@"; status=$?
    printf 'AUTH own-password\\nINFO everything\\n' | redis-cli >&2; exit $status`;
  const { status, stdout, stderr } = await rediscue(world, ['diagnose', '--json'], {
    folder,
    through: [...apart, 'sh', '-c', script, 'sh'],
    environment: { DOCKER_HOST: 'unix:///nonexistent', REDIS_PASSWORD: 'of-another-server' },
  });
  const document = JSON.parse(stdout);
  return { status, report: Report.parse(document.report ?? document), stderr };
}

describe.skipIf(!can('namespaces'))('without a URL', () => {
  const full = '--maxmemory 1';
  test.each([
    ["the project's healthy server", 'data', '', true, 0, 'healthy'],
    ["the project's full server", 'data', full, true, 1, 'down'],
    ["the project's server with an unknown password", 'data', '--requirepass own-password', true, 2, 'unknown'],
    ["a stranger's healthy server, in a project", '../other', '', true, 2, 'healthy'],
    ["a stranger's full server, in a project", '../other', full, true, 2, 'down'],
    ["the machine's healthy server", '../other', '', false, 2, 'healthy'],
    ["the machine's full server", '../other', full, false, 1, 'down'],
  ])('%s is listed, and gets no write and no password', async (_, data, options, isProject, exit, verdict) => {
    const { status, report, stderr } = await diagnose(data, options, isProject);
    expect([status, report.status]).toEqual([exit, verdict]);
    expect(report.running?.servers).toMatchObject([
      { runner: 'process', isOfProject: data === 'data', listeners: [{ address: '127.0.0.1', port: 6379 }] },
    ]);
    // The one login is that of this test.
    expect(stderr).toContain('cmdstat_auth:calls=1,');
    expect(stderr).not.toMatch(/cmdstat_(set|del|hello):/);
  });
});

const sending = (command: string): string =>
  `const c = net.connect(6379, '127.0.0.1').resume(); setInterval(() => c.write('${command}' + os.EOL), 50)`;

/** Diagnoses in `folder`, on a machine whose only server is used by a process in the project `shop`. */
function besideApp(folder: string, words: string[], app: string | null = sending('GET a')) {
  for (const each of ['home', 'shop', 'other']) mkdirSync(join(world.folder, each), { recursive: true });
  writeFileSync(join(world.folder, 'shop/package.json'), '{}');
  writeFileSync(join(world.folder, 'other/package.json'), '{}');
  const script = `redis-server --bind 127.0.0.1 --dir ../home --daemonize yes >/dev/null
    until redis-cli ping >/dev/null 2>&1; do sleep 0.05; done
    if ${app !== null}; then
      (cd ../shop && exec "$NODE" -e "${app}" >/dev/null 2>&1) &
      until redis-cli info commandstats | grep -qE 'cmdstat_(get|select)'; do sleep 0.05; done
    fi
    "$@"`;
  return rediscue(world, ['diagnose', ...words], {
    folder: join(world.folder, folder),
    through: [...apart, 'sh', '-c', script, 'sh'],
    environment: { DOCKER_HOST: 'unix:///nonexistent', NODE: process.execPath },
  });
}

describe.skipIf(!can('namespaces'))('a healthy server of the machine', () => {
  test('is the answer outside a project, if an app uses it', async () => {
    const { status, stdout, stderr } = await besideApp('home', []);
    expect([status, stderr]).toEqual([0, '']);
    expect(stdout).toContain('Found on this machine');
  });

  test('is the answer too if an app logs an unknown error about it, and the report names that app', async () => {
    const logs =
      "fs.writeSync(fs.openSync('app.log', 'a'), new Date().toISOString() + ' ERROR Redis: no luck' + os.EOL)";
    const { status, stdout, stderr } = await besideApp('home', [], `${logs}; ${sending('SELECT 0')}`);
    expect(stdout).toMatch(/^\? Redis works, but .+ \(PID \d+\) has logged an error about it/);
    expect([status, stderr]).toEqual([0, '']);
  });

  test('has the same exit code for a program', async () => {
    const { status, stdout } = await besideApp('home', ['--json']);
    expect([status, JSON.parse(stdout)]).toMatchObject([0, { status: 'healthy' }]);
  });

  test('is reported with exit code 2 and one line of advice, if no app is seen', async () => {
    const { status, stdout, stderr } = await besideApp('home', [], null);
    expect([status, stderr.trim()]).toEqual([2, 'To check a certain app, run this in its folder, or set REDIS_URL.']);
    expect(stdout).toContain('no app is connected');
  });

  test("doesn't turn another project green", async () => {
    const { status, stdout, stderr } = await besideApp('other', []);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toContain('diagnose/no-target');
  });
});
