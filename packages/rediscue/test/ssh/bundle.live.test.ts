import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { can, hideLibatomic, startServer, World } from '../../../../testbed/index.ts';
import { version } from '../../src/common/version.ts';
import { rediscue } from '../run.ts';

const name = `rediscue-${version}-${process.platform}-${process.arch}`;

// A bundle for Linux takes its libatomic from a Debian package.
const canBundle = process.platform !== 'linux' || existsSync('/usr/share/doc/libatomic1');

test.skipIf(!can('server') || !canBundle)(
  'a bundle runs anywhere, without another Node.js',
  { timeout: 400_000 },
  async () => {
    await using world = new World();
    const built = await rediscue(world, [], {
      program: [process.execPath, join(import.meta.dirname, '../../../../scripts/bundle.ts')],
      environment: process.env as Record<string, string>,
    });
    expect(built).toMatchObject({ status: 0, stdout: `bundles/${name}.tar.gz\n` });
    world.run('shasum', ['--check', 'SHA256SUMS'], { cwd: join(world.folder, 'bundles') });
    world.run('tar', ['-xzf', `bundles/${name}.tar.gz`]);
    const folder = join(world.folder, "it's here");
    renameSync(join(world.folder, name), folder);
    expect(readFileSync(join(folder, 'licences/node.txt'), 'utf8')).toContain('Node.js');
    expect(readdirSync(join(folder, 'bin'))).toEqual(['rediscue']);

    const tools = join(world.folder, 'tools');
    mkdirSync(tools);
    for (const tool of ['dirname', 'readlink', 'uname']) symlinkSync(`/usr/bin/${tool}`, join(tools, tool));
    const run = (program: string, ...words: string[]) =>
      rediscue(world, words, { program: [program], environment: { PATH: tools } });
    const launcher = join(folder, 'bin/rediscue');

    const [, printed = ''] = /See all commands:\s+(.*)/.exec((await run(launcher, 'backup', 'nonsense')).stderr) ?? [];
    expect(await run('/bin/sh', '-c', printed)).toMatchObject({ status: 0, stdout: expect.stringContaining('backup') });

    if (can('mounts')) {
      const line = `${hideLibatomic} && ! "$0" --version && "$1" --version`;
      expect(world.run('unshare', ['--mount', 'sh', '-c', line, process.execPath, launcher])).toBe(
        `rediscue ${version}\n`,
      );
    }

    const { port } = await startServer(world);
    writeFileSync(join(world.folder, '.env'), `REDIS_URL=redis://127.0.0.1:${port}\n`);
    await run(launcher, 'diagnose', '--', '/bin/sh', '-c', 'echo "$PATH" >path');
    expect(readFileSync(join(world.folder, 'path'), 'utf8')).toBe(`${tools}\n`);

    symlinkSync(`../it's here/bin/rediscue`, join(tools, 'rediscue'));
    expect((await run('/bin/sh', '-c', 'rediscue backup nonsense')).stderr).toContain(': rediscue backup --help');

    writeFileSync(join(folder, 'libexec/node'), Buffer.from('7f454c4600', 'hex'));
    expect(await run(launcher)).toMatchObject({ status: 3, stderr: expect.stringContaining('needs glibc 2.28') });
  },
);
