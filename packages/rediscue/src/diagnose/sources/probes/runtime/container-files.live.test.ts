import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { can, type Engine, eventually, projectFolder, startEngine, World } from '../../../../../../../testbed/index.ts';
import { copyIn, copyOut, statIn } from './container-files.ts';
import { forwardTo } from './forward.ts';

const world = new World();
const { signal } = new AbortController();
let engine: Engine;
const at = (id: string) => ({ address: { socketPath: engine.socket }, id });

describe.runIf(can('containers'))('through the engine', () => {
  beforeAll(async () => {
    engine = await startEngine(world);
    await engine.official('redis:7');
    await engine.run('shop', ['--volume=/data'], ['--save', ''], 'redis:7');
    await engine.answers('shop');
  });
  afterAll(() => world.end());

  test('files go into the volume of a stopped container with their owner, and come out again', async () => {
    const content = randomBytes(1_000_000).toString('hex');
    const from = projectFolder(world, { 'log/one': content, 'log/empty': '' }, 'from');
    const to = join(world.folder, 'to');
    await engine.podman('stop', 'shop');
    await copyIn(at('shop'), from, '/data', { uid: 1001, gid: 7 }, signal);
    expect(await copyOut(at('shop'), '/data/log', to, signal)).toHaveLength(3);
    expect(readFileSync(join(to, 'log/one'), 'utf8') === content).toBe(true);
    await expect(copyOut(at('shop'), '/data/log', to, signal, 1000)).rejects.toThrow('too large');
    await engine.podman('start', 'shop');
    expect(await engine.inside('shop', ['stat', '-c', '%u:%g', '/data/log/one'])).toBe('1001:7');
  });

  test('a file is only missing if the engine has looked for it', async () => {
    expect(await statIn(at('shop'), '/data', signal)).toMatchObject({ type: 'directory' });
    expect(await statIn(at('shop'), '/data/none', signal)).toBeNull();
    await expect(statIn(at('gone'), '/data', signal)).rejects.toThrow('no such container');
  });

  test.each(['nc', 'bash'])('a port is reached with %s, and no process stays', async (program) => {
    const image = `with-${program}:1`;
    await engine.program(image, {
      program: program === 'nc' ? 'getent' : 'bash',
      path: `/bin/${program === 'nc' ? 'getent' : 'bash'}`,
      user: '999:999',
    });
    await engine.run(program, ['--network=container:shop', '--entrypoint=sleep'], ['1000'], image);
    await engine.answers('shop');
    expect(await forwardTo(at(program), '127.0.0.1', 6380, signal)).toBeNull();
    const socket = connect((await forwardTo(at(program), '127.0.0.1', 6379, signal)) ?? 0, '127.0.0.1');
    socket.write('PING\r\n');
    expect(String(await once(socket, 'data'))).toBe('+PONG\r\n');
    socket.destroy();
    await eventually('the relay exits', async () => !/6379|dd bs/.test(await engine.inside(program, ['ps'])));
  });
});
