import { expect, test } from 'vitest';
import { KubernetesServer, listen, projectFolder, startReplicated, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';

const labelsOf = (component: string) => ({
  'app.kubernetes.io/instance': 'redis',
  'app.kubernetes.io/component': component,
});
const part = (name: string, image: string) => ({
  image,
  command: ['sh', `/etc/rediscue/start-${name}.sh`],
  ports: [{ containerPort: 6379 }],
});

/** The objects of a rendered stack. The server's pod is a replica, and the proxy's port is that of the primary. */
async function stack(world: World, host: string, proxyPort?: number) {
  const password = world.secret();
  // The second address is the pod's. The minus sign lets the server start without it.
  const config = { bind: '127.0.0.1 -10.244.0.1', requirepass: password, masterauth: password };
  const inPod = { config, login: { password } };
  const { primary, replicas } = await startReplicated(world, { primary: inPod, replica: inPod });
  const kube = await KubernetesServer.start(world);
  for (const [name, component, container, port] of [
    ['redis', 'server', part('node', 'redis:8'), replicas[0]?.port],
    ['redis-sentinel', 'sentinel', part('sentinel', 'redis:8'), undefined],
    ['redis-proxy', 'proxy', part('proxy', 'haproxy:3'), proxyPort ?? primary.port],
  ] as const) {
    const labels = labelsOf(component);
    const pod = kube.deployment(name, container, { labels, ready: port === undefined || port !== proxyPort });
    if (port === undefined) continue;
    kube.service(name, labels);
    kube.forward(pod, 6379, port);
  }
  const env = [{ name: 'REDIS_URL', value: `redis://:${password}@${host}:6379` }];
  kube.deployment('api', { image: 'shop/api:1', env });
  const options = { environment: { KUBECONFIG: kube.kubeconfig }, folder: projectFolder(world) };
  const { status, stdout } = await rediscue(world, ['diagnose', '--context', kube.context], options);
  return { status, text: stdout.replace(/\s+/g, ' ') };
}

test('an app that uses the proxy gets a green answer', async () => {
  await using world = new World();
  const { status, text } = await stack(world, 'redis-proxy');
  expect([status, text]).toEqual([0, expect.stringMatching(/^✔.* Proxy redis-proxy, leads to/)]);
  expect(text).not.toMatch(/isn't connected|not connected/);
});

test('an app that writes to a replica is sent to the proxy', async () => {
  await using world = new World();
  const { status, text } = await stack(world, 'redis');
  expect([status, text]).toEqual([1, expect.stringContaining('to the proxy redis-proxy.shop.svc:6379')]);
});

test('a proxy that is not ready, and closes each connection, is named', async () => {
  await using world = new World();
  const { port } = await listen(world, (socket) => void setTimeout(() => socket.end(), 500));
  const { status, text } = await stack(world, 'redis-proxy', port);
  expect([status, text]).toEqual([1, expect.stringContaining('no primary from a majority')]);
});
