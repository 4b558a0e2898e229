import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { can, eventually, type SshHost, startSshHost, World } from '../../../../testbed/index.ts';
import { version } from '../../src/common/version.ts';
import { readOwnLibatomic } from '../../src/ssh/libatomic.ts';
import { nodeVersion } from '../../src/ssh/official-node.ts';
import { onTerminal } from '../on-terminal.ts';
import { type RunOptions, rediscue } from '../run.ts';

const works = { status: 0, stdout: `rediscue ${version}\n` };
async function call(world: World, host: SshHost, flags: readonly string[] = [], options: RunOptions = {}) {
  const environment = { ...host.environment, ...options.environment };
  const run = await rediscue(world, ['ssh', 'far', ...flags, '--', '--version'], { ...options, environment });
  return { ...run, said: run.stderr.replace(/\s+/g, ' ') };
}

const copies = ({ home }: SshHost): string[] => {
  const place = join(home, '.local/share/rediscue');
  return existsSync(place) ? readdirSync(place).toSorted() : [];
};

/** The far machine says that it has another processor, so ours won't do. */
const otherProcessor = {
  tools: { uname: 'case $1 in -s) echo Linux ;; *) echo s390x ;; esac' },
};

/** An archive as those of nodejs.org. Its `node` is this one. */
function nodeArchive(world: World): string {
  const name = `node-v${nodeVersion}-linux-s390x`;
  mkdirSync(join(world.folder, name, 'bin'), { recursive: true });
  world.run('ln', ['-s', process.execPath, `${name}/bin/node`]);
  world.run('tar', ['-chf', `${name}.tar.gz`, '--use-compress-program=gzip -1', name]);
  return `${name}.tar.gz`;
}

/** A mirror of nodejs.org. `sums.text` is its SHASUMS256.txt. */
async function mirror(world: World, archive: string) {
  const content = readFileSync(join(world.folder, archive));
  const sums = { text: `${createHash('sha256').update(content).digest('hex')}  ${archive}\n` };
  const requests: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    requests.push(url);
    if (url === `/v${nodeVersion}/SHASUMS256.txt`) response.end(sums.text);
    else if (url === `/v${nodeVersion}/${archive}`) response.end(content);
    else response.writeHead(404).end();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  world.defer(() => server.close());
  const environment = { NODEJS_ORG_MIRROR: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` };
  return { environment, sums, requests };
}

/** Leaves what an earlier Rediscue copied: this Node.js, which says that it is the first of its line. */
function leaveOutdatedNode(host: SshHost): void {
  const first = nodeVersion.replace(/\..*/, '.0.0');
  const folder = `.local/share/rediscue/node-v${first}`;
  host.run(`mkdir -p ${folder}`);
  const write = (name: string, text: string) => writeFileSync(join(host.home, folder, name), text, { mode: 0o755 });
  write('old.cjs', `Object.defineProperty(process.versions, 'node', { value: '${first}' });`);
  write('node', `#!/bin/sh\nexec ~/${folder}/real -r ~/${folder}/old.cjs "$@"`);
  copyFileSync(process.execPath, join(host.home, folder, 'real'));
}

describe.skipIf(!can('sshd'))('what rediscue ssh copies', () => {
  test('our Node.js, if the far one is too old; a cut copy is never used', async () => {
    await using world = new World();
    const host = await startSshHost(world, { isBusybox: true, tools: { node: 'exit 1' } });
    const cut = await call(world, host, [], {
      during: async (pid) => {
        const draft = () => join(host.home, '.local/share/rediscue', copies(host)[0] ?? '');
        await eventually('the copy has begun', () => existsSync(join(draft(), 'node')), { everyMs: 5 });
        process.kill(Number.parseInt(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'), 10), 'SIGKILL');
      },
    });
    expect([cut.status, cut.said]).toEqual([3, expect.stringContaining("Your command hadn't started")]);
    await eventually('the part is removed', () => copies(host).length === 0);

    expect(await call(world, host)).toMatchObject(works);
    const [ours = '', node] = copies(host);
    expect(node).toBe(`node-${process.version}`);
    // A cleaner of temporary files has removed a part. Node.js isn't copied again.
    host.run(`rm .local/share/rediscue/${ours}/libexec/rediscue/dist/load-part.cjs`);
    expect(await call(world, host)).toMatchObject({ ...works, said: expect.not.stringContaining('Node.js') });
  });

  test('libatomic, if the far machine lacks it', async () => {
    await using world = new World();
    const host = await startSshHost(world, { lacksLibatomic: true });
    expect(await call(world, host)).toMatchObject(works);
    // Units and sudo start it without our launcher and environment.
    expect(host.run(`env -i .local/share/rediscue/node-${process.version}/node -p 6*7`)).toBe('42\n');
  });

  test("libatomic from the far machine's packages, or else the command that installs it", async () => {
    await using world = new World();
    const tools = {
      ...otherProcessor.tools,
      'apt-get': '[ -e ~/has-mirror ] && : >libatomic1_12_s390x.deb',
      'dpkg-deb': 'mkdir -p usr/lib/s390x && cat ~/libatomic >usr/lib/s390x/libatomic.so.1',
    };
    const host = await startSshHost(world, { tools, lacksLibatomic: true });
    const flags = ['--node', process.execPath];
    const { status, said } = await call(world, host, flags);
    expect([status, said, copies(host)]).toEqual([3, expect.stringContaining('sudo apt-get install libatomic1'), []]);
    writeFileSync(join(host.home, 'libatomic'), (await readOwnLibatomic()) ?? '');
    writeFileSync(join(host.home, 'has-mirror'), '');
    expect(await call(world, host, flags)).toMatchObject(works);
  });

  test('a new Node.js in place of our outdated copy', async () => {
    await using world = new World();
    const host = await startSshHost(world, { tools: { node: 'exit 1' } });
    leaveOutdatedNode(host);
    expect(await call(world, host)).toMatchObject({ ...works, said: expect.stringContaining('and Node.js are now') });
    expect(copies(host)).toContain(`node-${process.version}`);
  });

  test('no Node.js beside an outdated one, if a new one needs consent', async () => {
    await using world = new World();
    const host = await startSshHost(world, otherProcessor);
    leaveOutdatedNode(host);
    expect(await call(world, host)).toMatchObject({ ...works, said: expect.stringContaining('lacks security fixes') });
  });

  test('the official Node.js, only after consent, and only with its checksum', async () => {
    await using world = new World();
    const host = await startSshHost(world, otherProcessor);
    const { environment, sums, requests } = await mirror(world, nodeArchive(world));
    const unasked = await call(world, host, [], { environment });
    expect([unasked.status, unasked.said]).toEqual([3, expect.stringContaining('rediscue ssh far --yes')]);
    const answer = (keys: string) =>
      onTerminal(world, world.folder, ['ssh', 'far', '--', '--version'], { keys }, '[y/N]', {
        environment: { ...host.environment, ...environment },
      });
    expect((await answer('n\r')).status).toBe(3);
    expect((await answer('\x03')).status).toBe(130);
    expect(requests).toEqual([]);

    const right = sums.text;
    sums.text = right.replace(/^.{8}/, '00000000');
    const changed = await call(world, host, ['--yes'], { environment });
    expect([changed.status, changed.said]).toEqual([3, expect.stringContaining('ssh/wrong-checksum')]);
    sums.text = '<html>Sign in to this network</html>';
    expect((await call(world, host, ['--yes'], { environment })).said).toContain('has no checksum for it');
    expect(copies(host)).toEqual([]);

    sums.text = right;
    expect(await answer('y\r')).toMatchObject({ status: 0, text: expect.stringContaining(works.stdout) });
  });

  test('the Node.js of a file, unless it is for another machine', async () => {
    await using world = new World();
    const host = await startSshHost(world, otherProcessor);
    writeFileSync(join(world.folder, 'for-a-mac'), Buffer.from('cffaedfe0c00000100000000', 'hex'));
    const wrong = await call(world, host, ['--node', 'for-a-mac']);
    expect([wrong.status, wrong.said]).toEqual([3, expect.stringContaining('for Linux s390x with glibc')]);
    expect(copies(host)).toEqual([]);
    expect(await call(world, host, ['--node', nodeArchive(world)])).toMatchObject(works);
  });

  test.each([
    ['musl', { getconf: 'exit 1', ldd: 'echo "musl libc (x86_64)" >&2; exit 1' }, 'apk add nodejs'],
    ['glibc 2.17', { getconf: 'echo glibc 2.17' }, 'unofficial-builds'],
  ])('nothing for %s, and it says where to get a Node.js', async (library, tools, way) => {
    await using world = new World();
    const host = await startSshHost(world, { tools });
    const { status, said } = await call(world, host, ['--yes']);
    expect(status).toBe(3);
    for (const part of [`with ${library}`, way, '--node']) expect(said).toContain(part);
    expect(readdirSync(host.home)).toEqual([]);
  });

  test.each([
    ['noexec', "programs can't run there (noexec)"],
    ['size=20m', 'its disk has 20 MiB free'],
    ['nr_inodes=1', 'no space left on device'],
    ['nr_inodes=30', 'no space left on device'],
    ['ro', 'read-only file system'],
  ])('a home with %s gets a command, after which it works', async (homeMount, why) => {
    await using world = new World();
    const host = await startSshHost(world, { homeMount, node: process.execPath });
    const { status, said, stderr } = await call(world, host);
    expect([status, said]).toEqual([3, expect.stringContaining(why)]);
    expect(host.run('find .')).not.toContain('rediscue');
    host.run(/ssh far '(.*)'/.exec(stderr)?.[1] ?? 'false');
    expect(await call(world, host)).toMatchObject({ ...works, said: expect.stringContaining('/var/tmp/rediscue-') });
  });

  test('a copy is made again if a cleaner has removed a file that is seldom read', async () => {
    await using world = new World();
    const host = await startSshHost(world, { node: process.execPath });
    await call(world, host);
    const file = `.local/share/rediscue/${copies(host)[0]}/libexec/rediscue/dist/guard.mjs`;
    host.run(`rm ${file}`);
    expect(await call(world, host)).toMatchObject(works);
    expect(existsSync(join(host.home, file))).toBe(true);
  });

  test('a folder in /dev/shm, which systemd empties after a logout, is made and used with one line', async () => {
    await using world = new World();
    const host = await startSshHost(world, { homeMount: 'size=20m', node: process.execPath });
    host.run('mkdir -m 755 /var/tmp/rediscue-ssh-$(id -u) /tmp/rediscue-ssh-$(id -u)');
    const { stderr } = await call(world, host);
    host.run(/ssh far '(mkdir -m 700 \/dev\/shm\S+)' && rediscue ssh far\n/.exec(stderr)?.[1] ?? 'false');
    expect(await call(world, host)).toMatchObject({ ...works, said: expect.stringContaining('/dev/shm/rediscue-') });
  });

  test('no folder is used that others may write to', async () => {
    await using world = new World();
    const host = await startSshHost(world, { node: process.execPath });
    host.run('mkdir -m 777 /tmp/rediscue-ssh-$(id -u)');
    expect(await call(world, host)).toMatchObject(works);
    expect(copies(host)).toHaveLength(1);
  });
});
