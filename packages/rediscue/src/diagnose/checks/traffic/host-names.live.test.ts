import { expect, test } from 'vitest';
import { KubernetesServer, listenHttp, World } from '../../../../../../testbed/index.ts';
import { containerNames, hostNamer, podNames } from './host-names.ts';

const { signal } = new AbortController();

test('running pods are named, unless they share the address of their node', async () => {
  await using world = new World();
  const kube = await KubernetesServer.start(world);
  for (const [name, podIP, phase, hostNetwork] of [
    ['web', '192.0.2.1', 'Running', false],
    ['job', '192.0.2.2', 'Succeeded', false],
    ['agent', '192.0.2.3', 'Running', true],
  ] as const)
    kube.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { hostNetwork }, status: { phase, podIP } });
  const environment = { KUBECONFIG: kube.kubeconfig, HOME: world.folder };
  expect([...(await podNames({ context: kube.context, namespace: 'shop', environment }, signal))]).toEqual([
    ['192.0.2.1', 'web'],
  ]);
});

test('running containers are named, and the engine is not asked for local clients', async () => {
  await using world = new World();
  let requests = 0;
  const container = (name: string, State: string, IPAddress: string) => ({
    Id: name,
    Names: [`/${name}`],
    State,
    NetworkSettings: { Networks: { shop: { IPAddress } } },
  });
  const { port } = await listenHttp(world, () => {
    requests += 1;
    return {
      status: 200,
      body: JSON.stringify([container('web', 'running', '192.0.2.1'), container('old', 'exited', '192.0.2.2')]),
    };
  });
  const namer = hostNamer(() => containerNames({ DOCKER_HOST: `tcp://127.0.0.1:${port}` }, signal));
  expect([(await namer(['127.0.0.1:5000'])).size, requests]).toEqual([0, 0]);
  expect([...(await namer(['192.0.2.1:5000']))]).toEqual([['192.0.2.1', 'web']]);
});
