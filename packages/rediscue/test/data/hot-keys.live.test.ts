import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Server, startServer, World } from '../../../../testbed/index.ts';
import { answerUnattended } from '../../src/cli/answer-unattended.ts';
import { UnchangedDeleter } from '../../src/data/keys/change/unchanged.ts';

let world: World;
let server: Server;
let url: string;
beforeEach(async () => {
  world = new World();
  server = await startServer(world);
  url = `redis://127.0.0.1:${server.port}`;
  await server.call('MSET', 'tmp:hot', '0', 'tmp:cold', 'old');
  const remove = UnchangedDeleter.prototype.delete;
  // The app writes between each copy and its deletion.
  vi.spyOn(UnchangedDeleter.prototype, 'delete').mockImplementation(async function (this: UnchangedDeleter, ...given) {
    await server.call('INCR', 'tmp:hot');
    await remove.apply(this, given);
  });
});
afterEach(async () => {
  vi.restoreAllMocks();
  await world.end();
});

/** In this process, so that the spy is called. */
const run = (argv: readonly string[]) =>
  answerUnattended(argv, {
    folder: world.folder,
    environment: { HOME: world.folder },
    signal: new AbortController().signal,
  });

test('a run that leaves a hot key is no success', async () => {
  const { status, stdout, stderr } = await run(['run', 'delete-keys', 'tmp:*', '--target', url, '--yes']);
  expect(stdout + stderr).toMatch(/kept\s+changing/);
  expect(status).not.toBe(0);
});

test('the printed undo leaves a key alone that was never deleted', async () => {
  const { stdout } = await run(['keys', 'delete', 'tmp:*', url, '--yes']);
  await server.call('SET', 'tmp:hot', 'new');
  const [, undo = ''] = /To undo this: rediscue (.*)/.exec(stdout) ?? [];
  await run([...undo.split(' '), '--yes']);
  expect(String(await server.call('MGET', 'tmp:hot', 'tmp:cold'))).toBe('new,old');
});
