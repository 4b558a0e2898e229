import { mkdirSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freePort, World } from '../../../../testbed/index.ts';
import { forgetSecrets } from '../common/secrets/known-secrets.ts';
import { RunningStack } from '../stack/files/running.fixture.ts';
import { answer } from './answer.ts';

/** What a command sees of its surroundings, without a terminal. */
const worldIn = (folder: string, environment: Record<string, string>, signal = new AbortController().signal) => {
  const terminal = { isTerminal: false, colour: false, unicode: true, width: 80 };
  const nothing = { [Symbol.dispose]: () => undefined };
  return {
    environment,
    folder,
    signal,
    stdout: terminal,
    stderr: terminal,
    progress: () => nothing,
    print: () => undefined,
    note: () => undefined,
    ask: async () => null,
    askSecret: async () => null,
    onInterrupt: () => nothing,
    commands: async () => [],
  };
};

test('a command that throws the reason of its signal was interrupted: that is no bug', async () => {
  const world = new World();
  onTestFinished(() => world.end());
  const { folder } = await RunningStack.prepared(world);
  const interrupted = worldIn(folder, {}, AbortSignal.abort());
  expect(await answer(['status', '--dir', folder], interrupted, () => undefined)).toMatchObject({
    status: 130,
    stderr: expect.stringContaining('cli/interrupted'),
  });
});

test('the working folder is no secret, although its variable is named like one', async () => {
  const folder = '/srv/Qx7-Zp9Kd2/shop';
  const seen = async (name: string) =>
    (await answer(['keys', `${folder}/none.rdb`], worldIn('/', { [name]: folder }), () => undefined)).stderr;
  expect(await seen('PWD')).toContain(`${folder}/none.rdb`);
  forgetSecrets();
  expect(await seen('REDIS_PWD')).not.toContain('Qx7-Zp9Kd2');
  forgetSecrets();
});

test("control characters in a folder's name are never printed raw", async () => {
  await using world = new World();
  const name = 'a\x1b[31mb\nFAKE\x07';
  mkdirSync(join(world.folder, name));
  for (const [argv, folder] of [
    [['--project', name], world.folder],
    [['--store', join(name, 'none')], world.folder],
    [[], join(world.folder, name)],
  ] as const) {
    const { stdout, stderr } = await answer(['backup', 'list', ...argv], worldIn(folder, {}), () => undefined);
    expect(stderr).toContain('a\\u001b[31mb\\u000aFAKE\\u0007');
    expect(stdout + stderr).not.toMatch(/(?!\n)\p{Cc}|^FAKE/mu);
    if (argv[0] === '--project') expect(stderr).toContain(String.raw`--project $'a\033[31mb\012FAKE\007'`);
  }
});

test.each(['backup create', 'keys'])('`%s` says that a reply never ends', async (command) => {
  await using world = new World();
  const server = createServer((socket) => {
    const send = (): unknown => socket.write('x'.repeat(65_536), (error) => error ?? send());
    socket.on('error', () => undefined).once('data', () => socket.write('+', send));
  });
  const port = await freePort();
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  world.defer(() => void server.close());
  const argv = [...command.split(' '), `redis://127.0.0.1:${port}`];
  const { stderr } = await answer(argv, worldIn(world.folder, {}), () => undefined);
  expect(stderr).toContain('it sends a reply that never ends');
});
