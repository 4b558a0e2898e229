import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { World } from '../../testbed/world.ts';

/** Calls it as a user who isn't root. The PATH has only imitations, so nothing is installed. */
async function installLibatomic({ ldconfig, sudo = 'echo "sudo $*" >&2' }: { ldconfig: string; sudo?: string }) {
  await using world = new World();
  for (const [name, script] of Object.entries({ ldconfig, sudo, 'apt-get': 'exit 1' }))
    writeFileSync(join(world.folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const script = `
    process.getuid = () => 1000;
    const { installLibatomic } = await import(${JSON.stringify(new URL('packages.mjs', import.meta.url))});
    installLibatomic();
  `;
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script], {
    env: { PATH: world.folder },
    encoding: 'utf8',
  });
  return { status, stderr };
}

describe.skipIf(process.platform !== 'linux')('libatomic', () => {
  const command = 'apt-get install -y -q --no-install-recommends libatomic1';
  const missing = 'echo "libc.so.6 (libc6,x86-64) => /lib/libc.so.6"';

  it('is left alone if it is there', async () => {
    const ldconfig = 'echo "libatomic.so.1 (libc6,x86-64) => /lib/libatomic.so.1"';
    expect(await installLibatomic({ ldconfig })).toEqual({ status: 0, stderr: '' });
  });

  it('is installed if it is missing', async () => {
    expect(await installLibatomic({ ldconfig: missing })).toEqual({
      status: 0,
      stderr: expect.stringContaining(`sudo -n ${command}`),
    });
  });

  it('stops the task with the command to type, if sudo needs a password', async () => {
    expect(await installLibatomic({ ldconfig: missing, sudo: 'exit 1' })).toEqual({
      status: 1,
      stderr: expect.stringContaining(`sudo ${command}`),
    });
  });

  it('gets a warning with the command, and is not installed, if ldconfig fails', async () => {
    const { status, stderr } = await installLibatomic({ ldconfig: 'exit 1' });
    expect({ status, stderr }).toEqual({ status: 0, stderr: expect.stringContaining("Can't check for libatomic") });
    expect(stderr).toContain(command);
    expect(stderr).not.toContain('sudo -n');
  });
});
