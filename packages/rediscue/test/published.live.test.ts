import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Authority } from '../../../testbed/certificates.ts';
import { freePort, nodeOf, projectFolder, startObjectStore, startServer, World } from '../../../testbed/index.ts';
import { rediscue } from './run.ts';
import { mailServer, password } from './watch/notices/mail-server.ts';

let home: World;
let installed: string;
/** What `npm install` makes of the package, in an empty folder. */
beforeAll(() => {
  home = new World();
  const folder = projectFolder(home, { 'package.json': '{}' }, 'application');
  const npm = (cwd: string, ...args: string[]) => {
    const done = spawnSync('npm', [...args, '--loglevel=error'], { cwd, encoding: 'utf8' });
    if (done.status !== 0) throw new Error(`npm ${args.join(' ')}: ${done.stderr}`);
    return done.stdout;
  };
  const source = join(import.meta.dirname, '..');
  if (!existsSync(join(source, 'dist'))) throw new Error('There is no bundle to test. Run `npm run build`.');
  // Other tests run from the bundle at the same time: packing it must not build it again.
  const [{ filename }] = JSON.parse(
    npm(source, 'pack', '--ignore-scripts', '--json', '--pack-destination', home.folder),
  );
  npm(folder, 'install', '--offline', '--no-audit', '--no-fund', join(home.folder, filename));
  installed = join(folder, 'node_modules', 'rediscue', 'bin', 'rediscue.js');
});
afterAll(() => home.end());

describe('the published package', () => {
  const start = () => {
    const world = new World();
    const program = [process.execPath, installed];
    const run = async (args: string[], folder = world.folder, environment: Record<string, string> = {}) => {
      const { status, stdout, stderr } = await rediscue(world, args, { program, folder, environment });
      expect({ args, stderr }).toEqual({ args, stderr: '' });
      return { status, stdout, json: () => JSON.parse(stdout) };
    };
    return { world, run };
  };

  it('remembers what an agent sees', async () => {
    await using world = new World();
    const script = `
        const { default: loader } = await import(${JSON.stringify(join(installed, '../../dist/load-part.cjs'))});
        const { openStore, readStore } = await loader.loadPart('watch/store/index.ts');
        const store = await openStore('data');
        const subject = { kind: 'server', group: 'cache', host: 'a', instance: 'a:6379' };
        for (let at = 0; at < 60_000; at += 1000) store.record(at, subject, [{ name: 'redis_up', value: 1 }]);
        await store.addEvent({ at: 0, kind: 'agent-started' });
        await store.close();
        const reader = await readStore('data');
        const [{ count }] = reader.series({ subject: {}, name: 'redis_up', from: 0, to: 60_000, maxPoints: 2 });
        console.log(count.join(), reader.events().length);
      `;
    expect(world.run(process.execPath, ['--input-type=module', '-e', script])).toBe('60 1\n');
  });

  it('shows help, and finds what is wrong and what is healthy', async () => {
    const { world, run } = start();
    await using _ = world;
    expect(await run(['--version'])).toMatchObject({ status: 0, stdout: expect.stringMatching(/^rediscue \d/) });
    expect(await run(['--help'])).toMatchObject({ status: 0, stdout: expect.stringContaining('diagnose') });

    const server = await startServer(world);
    const healthy = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` }, 'healthy');
    const broken = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${await freePort()}\n` }, 'broken');
    const good = await run(['diagnose', '--json'], healthy);
    expect({ status: good.status, report: good.json() }).toMatchObject({ status: 0, report: { status: 'healthy' } });
    const bad = await run(['diagnose', '--json'], broken);
    expect({ status: bad.status, report: bad.json() }).toMatchObject({ status: 1, report: { status: 'down' } });

    const compose =
      'services:\n  app:\n    image: node\n    environment:\n      REDIS_URL: redis://localhost:6379\n  ' +
      'cache:\n    image: redis:7.4\n';
    const audit = await run(['audit', '--json'], projectFolder(world, { 'compose.yaml': compose }, 'files'));
    expect({ status: audit.status, cause: audit.json().rootCauses[0].code }).toEqual({
      status: 1,
      cause: 'config/localhost-in-container',
    });
  });

  it('sends a mail, with a login over STARTTLS', async () => {
    const { world, run } = start();
    await using _ = world;
    const authority = new Authority(world);
    const { certificate, key } = authority.issue('mail');
    const files = { cert: readFileSync(certificate), key: readFileSync(key), disabledCommands: [] };
    const { mails, settings } = await mailServer(world, files);
    const channel = { service: 'email', ...settings, tls: true, username: 'redis', passwordEnv: 'MAIL_PASSWORD' };
    const folder = projectFolder(world, { 'rediscue.yaml': JSON.stringify({ watch: { notify: [channel] } }) });
    const environment = { MAIL_PASSWORD: password, NODE_EXTRA_CA_CERTS: authority.certificate };
    expect(await run(['watch', 'test-alert'], folder, environment)).toMatchObject({ status: 0 });
    expect(mails[0]).toEqual({ recipients: ['ops@example.com'], text: expect.stringMatching(/^Subject: /m) });
  });

  it('backs up to a bucket, and restores from it', async () => {
    const { world, run } = start();
    await using _ = world;
    const bucket = await startObjectStore(world);
    const environment = { ...bucket.environment, AWS_EC2_METADATA_DISABLED: 'true' };
    const server = await startServer(world);
    const url = `redis://127.0.0.1:${server.port}`;
    // Enough for an upload in parts, also after compression.
    for (let key = 0; key < 20; key++) await server.call('SET', `image:${key}`, randomBytes(1024 * 1024));
    const digest = String(await server.call('DEBUG', 'DIGEST'));
    const backup = (...args: string[]) =>
      run(['backup', ...args, '--store', bucket.url, '--json'], world.folder, environment);
    expect(await backup('create', url)).toMatchObject({ status: 0 });
    expect(bucket.requests).toContainEqual(expect.stringMatching(/^POST /));
    await server.call('FLUSHALL');
    expect(await backup('restore', 'latest', '--to', url, '--no-backup', '--yes')).toMatchObject({ status: 0 });
    expect(String(await server.call('DEBUG', 'DIGEST'))).toBe(digest);
  });

  it('backs up a server with TLS', async () => {
    const { world, run } = start();
    await using _ = world;
    const authority = new Authority(world);
    const { certificate, key } = authority.issue('redis');
    const port = String(await freePort());
    const config = { 'tls-port': port, 'tls-cert-file': certificate, 'tls-key-file': key, 'tls-auth-clients': 'no' };
    const server = await startServer(world, { config });
    // With TLS, a socket holds several pieces of such a snapshot at once. Node.js 26 returns one for each read.
    await server.call('DEBUG', 'POPULATE', '20000', 'page', '200');
    const environment = { NODE_EXTRA_CA_CERTS: authority.certificate };
    const create = ['backup', 'create', `rediss://127.0.0.1:${port}`, '--json'];
    expect(await run(create, world.folder, environment)).toMatchObject({ status: 0 });
    expect(await run(['backup', 'verify', 'latest', '--json'])).toMatchObject({ status: 0 });
  });

  // Ubuntu 22.04 has the first.
  it.each(['12.22.12', '20.20.2'])('says in one line that Node.js %s is too old', async (version) => {
    await using world = new World();
    expect(await rediscue(world, ['diagnose'], { program: [nodeOf(version), installed] })).toMatchObject({
      status: 2,
      stderr: `rediscue: Node.js 26 or newer is needed, but this is ${version} (cli/old-node).\n`,
    });
  });
});
