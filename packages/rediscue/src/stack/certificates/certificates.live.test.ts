import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:tls';
import { expect, test } from 'vitest';
import { Authority, Client, eventually, World } from '../../../../../testbed/index.ts';
import { applyLive, differences, prepare, stackOf } from '../files/index.ts';
import { RunningStack } from '../files/running.fixture.ts';
import { layout } from '../layout.ts';
import { fewDaysLeft } from './index.ts';

const { signal } = new AbortController();

test('with TLS every link is encrypted, and the certificate holds for all that use it', async () => {
  await using world = new World();
  const running = await RunningStack.prepared(world, { tls: true, replicas: 1 });
  const { stack, folder } = running;
  for (const member of [...stack.nodes, ...stack.sentinels]) await running.start(member);
  await eventually(
    'the replica follows',
    async () => (await running.info(running.node(2), 'master_link_status')) === 'up',
  );
  for (const sentinel of stack.sentinels)
    await eventually(
      'the Sentinels reach all',
      async () =>
        (await running.info(sentinel, 'master0'))?.endsWith('slaves=1,sentinels=3') &&
        (await running.info(sentinel, 'master0'))?.includes('status=ok'),
    );

  const { authority } = layout(folder).certificates;
  for (const { port } of [...stack.nodes, ...stack.sentinels])
    for (const servername of ['localhost', '127.0.0.1']) {
      const socket = connect({
        host: '127.0.0.1',
        port,
        ca: readFileSync(authority),
        ...(servername === 'localhost' ? { servername } : {}),
      });
      await new Promise((resolve, reject) => socket.once('secureConnect', resolve).once('error', reject));
      expect(socket.authorized).toBe(true);
      socket.destroy();
    }
  const plain = await Client.open({ port: running.node(1).port });
  await expect(plain.call('PING')).rejects.toThrow();
  await expect(prepare(folder, { ...stack, tls: false })).rejects.toMatchObject({ code: 'stack/cannot-work' });
  expect(await prepare(folder, stack)).toEqual([]);
  expect(await differences(folder, stack, signal)).toEqual([]);

  rmSync(layout(folder).certificates.key);
  await prepare(folder, stack);
  expect((await differences(folder, stack, signal)).map(({ member, how }) => `${member}: ${how}`)).toEqual([
    ...stack.nodes.map(({ name }) => `${name}: live`),
    ...stack.sentinels.map(({ name }) => `${name}: restart`),
  ]);
  expect((await applyLive(folder, stack, signal)).map(({ member }) => member)).toEqual(
    stack.sentinels.map(({ name }) => name),
  );
});

test('a certificate is replaced when it expires soon, is missing or has another authority, and the authority stays', async () => {
  await using world = new World();
  const { folder, stack } = await RunningStack.prepared(world, { tls: true, topology: 'standalone' });
  const { certificates: files } = layout(folder);
  const authority = readFileSync(files.authority, 'utf8');
  const other = new Authority(world).issue('other', { toDays: 20 });
  for (const change of [
    () => rmSync(files.key),
    () => writeFileSync(files.certificate, readFileSync(other.certificate)),
    () => writeFileSync(files.certificate, 'torn'),
  ]) {
    change();
    const isEnding = readFileSync(files.certificate, 'utf8') === readFileSync(other.certificate, 'utf8');
    expect(await fewDaysLeft(layout(folder))).toBe(isEnding ? 19 : null);
    const before = readFileSync(files.certificate, 'utf8');
    expect((await prepare(folder, stack)).map(({ what }) => what).toSorted()).toEqual(
      [files.certificate, files.key].toSorted(),
    );
    expect(readFileSync(files.certificate, 'utf8')).not.toBe(before);
    expect(await prepare(folder, stack)).toEqual([]);
  }
  expect(readFileSync(files.authority, 'utf8')).toBe(authority);
  const plain = await stackOf({ tls: false }, stack);
  expect((await prepare(folder, plain)).map(({ what }) => what)).toContain('port');
});

test('a stopped stack starts again without TLS, and without a log of writes', async () => {
  await using world = new World();
  const running = await RunningStack.prepared(world, { tls: true, replicas: 1 });
  const first = await running.start(running.node(1));
  first.kill('SIGTERM');
  await eventually('it has exited', () => first.exitCode !== null);
  await prepare(running.folder, await stackOf({ tls: false, cache: true }, running.stack));
  for (const name of ['node-1', 'sentinel-1']) {
    const member = running.member(name);
    await running.start(member);
    const plain = await Client.open({
      port: member.port,
      username: 'supervisor',
      password: running.secrets.supervisor,
    });
    expect(String(await plain.call('PING'))).toBe('PONG');
    plain.close();
  }
});
