import { createConnection } from 'node:net';
import { expect, test } from 'vitest';
import { KubernetesServer, startServer, World } from '../../../../../../../testbed/index.ts';
import { Connection, text } from '../../../../redis/index.ts';
import { Api } from './api.ts';
import { Forward, portState } from './port-forward.ts';

const pod = 'redis-7d9f8c6b5d-abcde';

test('a forwarded port carries what a real server says, is open, refused, or cannot be had', async () => {
  await using world = new World();
  const kube = await KubernetesServer.start(world);
  const server = await startServer(world);
  kube.deployment('redis', { image: 'redis:7' });
  kube.forward(pod, 6379, server.port);
  const { signal } = new AbortController();
  const environment = { PATH: process.env.PATH, HOME: world.folder, KUBECONFIG: kube.kubeconfig };
  const api = await Api.open(kube.context, environment, signal);

  const forward = await Forward.open(api, 'shop', pod, 6379);
  const connection = new Connection(createConnection({ host: '127.0.0.1', port: forward.port }));
  const call = (command: (string | Buffer)[]) => connection.call(command, { timeoutMs: 20_000 });
  for (const size of [1, 124, 125, 126, 65_530, 65_536, 3_000_000]) {
    expect(text(await call(['SET', 'k', Buffer.alloc(size, 'a')]))).toBe('OK');
    expect(text(await call(['GET', 'k']))?.length).toBe(size);
  }
  connection.close();
  forward.close();

  const state = (port: number) => portState(api, { namespace: 'shop', pod, port, isPlain: true }, signal);
  expect(await state(6379)).toBe('open');
  expect(await state(6380)).toBe('refused');
  kube.forbidden.add('create pods/portforward');
  await expect(state(6379)).rejects.toMatchObject({
    kind: 'forbidden',
    message: expect.stringContaining('pods/portforward'),
  });
  api.close();
});
