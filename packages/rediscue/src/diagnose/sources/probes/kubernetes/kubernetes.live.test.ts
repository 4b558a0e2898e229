import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import {
  Authority,
  freePort,
  KubernetesServer,
  listen,
  listenHttp,
  World,
} from '../../../../../../../testbed/index.ts';
import { Api } from './api.ts';
import { Cluster } from './cluster.ts';
import { ClusterFault } from './fault.ts';

let world: World;
let kube: KubernetesServer;
const over = new AbortController();

beforeAll(async () => {
  world = new World('rediscue-kubernetes-');
  kube = await KubernetesServer.start(world);
});
afterAll(async () => {
  over.abort();
  await world.end();
});
beforeEach(() => {
  kube.forbidden.clear();
  kube.intercept = null;
  kube.maxPage = 500;
});

const environment = (file = kube.kubeconfig, more: Record<string, string> = {}) => ({
  PATH: process.env.PATH,
  HOME: world.folder,
  KUBECONFIG: file,
  ...more,
});
const open = (file?: string, context = kube.context) => Api.open(context, environment(file), over.signal);
const pods = '/api/v1/namespaces/shop/pods';
const read = (file?: string, more?: Record<string, string>, context = kube.context) =>
  Cluster.read({ context, namespace: null, environment: environment(file, more) }, 20_000, over.signal);

/** The fault of a promise that must reject. */
async function faultOf(asked: Promise<unknown>): Promise<ClusterFault> {
  const thrown = await asked.then(
    () => null,
    (error: unknown) => error,
  );
  if (!(thrown instanceof ClusterFault)) throw new Error(`no fault, but ${String(thrown)}`);
  return thrown;
}

describe('a context', () => {
  test('is found in the first of several files that has it, each part for itself', async () => {
    const first = join(world.folder, 'first');
    writeFileSync(first, JSON.stringify({ users: [{ name: 'viewer', user: { token: 'wrong' } }], contexts: null }));
    // The user in the first file wins: its token is wrong.
    expect(await faultOf(open(`${first}:${kube.kubeconfig}`).then((api) => api.get(pods)))).toMatchObject({
      kind: 'unauthorized',
    });
    const api = await open(`${join(world.folder, 'gone')}::${kube.kubeconfig}:${first}`);
    expect(await api.get(pods)).toMatchObject({ kind: 'PodList' });
    api.close();
  });

  test('that there is not is told with those that there are', async () => {
    expect((await faultOf(open(undefined, 'shop-clustr'))).message).toBe(
      'the kubeconfig has no context shop-clustr; did you mean shop-cluster?',
    );
    expect((await faultOf(open(undefined, 'x'))).message).toContain('shop-cluster');
    expect((await faultOf(open(join(world.folder, 'nothing')))).message).toContain('there is no kubeconfig');
    expect((await faultOf(open(undefined, 'in-cluster'))).message).toContain('this is no pod');
  });

  test.each([
    ['a proxy', {}, { 'proxy-url': 'http://proxy:3128' }, 'proxy'],
    ['an old auth-provider', { 'auth-provider': { name: 'gcp' } }, {}, 'exec plugin'],
    ['no server', {}, { server: '' }, 'no usable server address'],
    [
      'a key that is not there',
      { 'client-certificate': 'gone.crt', 'client-key': 'gone.key' },
      {},
      'client-certificate',
    ],
    [
      'a plugin that asks',
      { exec: { apiVersion: 'client.authentication.k8s.io/v1', command: 'x', interactiveMode: 'Always' } },
      {},
      'log in with it first',
    ],
    ['an old plugin', { exec: { apiVersion: 'client.authentication.k8s.io/v1alpha1', command: 'x' } }, {}, 'v1alpha1'],
  ])('with %s is refused clearly', async (_, user, cluster, said) => {
    const fault = await faultOf(open(kube.writeKubeconfig(user, cluster)));
    expect(fault).toMatchObject({ kind: 'kubeconfig', message: expect.stringContaining(said) });
  });

  test.each(['{', '[]', 'a: [b', '\u0000', `a: ${'['.repeat(9000)}`])(
    'in a torn file is refused without a word of it: %#',
    async (content) => {
      const file = join(world.folder, 'torn');
      writeFileSync(file, content);
      expect(['kubeconfig']).toContain((await faultOf(open(file))).kind);
    },
  );

  test('logs in by a certificate, by files beside the kubeconfig, and by the file of a token', async () => {
    const own = kube.authority.issue('viewer');
    writeFileSync(join(world.folder, 'ca.pem'), readFileSync(kube.authority.certificate));
    writeFileSync(join(world.folder, 'token'), `${kube.token}\n`);
    for (const [user, cluster] of [
      [
        {
          'client-certificate-data': readFileSync(own.certificate).toString('base64'),
          'client-key-data': readFileSync(own.key).toString('base64'),
        },
        {},
      ],
      [
        { 'client-certificate': own.certificate, 'client-key': own.key },
        { 'certificate-authority-data': '', 'certificate-authority': 'ca.pem' },
      ],
      [{ tokenFile: 'token' }, { 'tls-server-name': 'localhost' }],
      [{ token: kube.token }, { 'certificate-authority-data': '', 'insecure-skip-tls-verify': true }],
    ] as const) {
      const api = await open(kube.writeKubeconfig(user, cluster));
      expect(await api.get(pods)).toMatchObject({ kind: 'PodList' });
      api.close();
    }
  });

  test('logs in by an exec plugin, which is told what it needs and is cut off when it hangs', async () => {
    const plugin = (name: string, script: string, more: Record<string, unknown> = {}) => {
      writeFileSync(join(world.folder, name), `#!/bin/sh\n${script}\n`);
      chmodSync(join(world.folder, name), 0o755);
      return kube.writeKubeconfig({
        exec: {
          apiVersion: 'client.authentication.k8s.io/v1',
          command: `./${name}`,
          args: ['get'],
          env: [{ name: 'FROM', value: 'config' }],
          ...more,
        },
      });
    };
    const credential = (token: string) =>
      `'{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","status":{"token":"${token}"}}'`;
    const checks =
      '[ "$1" = get ] && [ "$FROM" = config ] && case "$KUBERNETES_EXEC_INFO" in *\'"interactive":false\'*) ;; ' +
      '*) exit 9;; esac';
    const api = await open(plugin('good', `${checks} && echo ${credential(kube.token)}`));
    expect(await api.get(pods)).toMatchObject({ kind: 'PodList' });
    api.close();
    const planted = world.secret();
    for (const [script, said] of [
      [`echo ${planted} >&2; exit 3`, 'ended with 3'],
      [`echo ${planted}`, 'gave no login'],
      ['exec sleep 600', 'did not answer in time'],
    ] as const) {
      const fault = await faultOf(
        Cluster.read(
          { context: kube.context, namespace: null, environment: environment(plugin('bad', script)) },
          2500,
          over.signal,
        ),
      );
      expect(fault).toMatchObject({ kind: 'credentials', message: expect.stringContaining(said) });
      expect(fault.message).not.toContain(planted);
    }
    const gone = kube.writeKubeconfig({
      exec: {
        apiVersion: 'client.authentication.k8s.io/v1beta1',
        command: 'no-such-plugin',
        installHint: 'Get it\nsomewhere.',
      },
    });
    expect((await faultOf(open(gone))).message).toContain('is not installed: Get it somewhere.');
  });

  test('sends no token over a connection that is not encrypted', async () => {
    const seen: string[] = [];
    const plain = await listenHttp(world, (path) => {
      seen.push(path);
      return { status: 401, body: '' };
    });
    const heard: string[] = [];
    const raw = await listen(world, (socket) => socket.on('data', (bytes) => heard.push(bytes.toString())));
    expect(
      await faultOf(
        open(kube.writeKubeconfig({ token: kube.token }, { server: `http://127.0.0.1:${plain.port}` })).then((api) =>
          api.get(pods),
        ),
      ),
    ).toMatchObject({
      kind: 'unauthorized',
    });
    expect(seen).toEqual([pods]);
    await faultOf(
      open(kube.writeKubeconfig({ token: kube.token }, { server: `http://127.0.0.1:${raw.port}` })).then((api) =>
        api.get(pods),
      ),
    );
    expect(heard.join('')).toContain('GET ');
    expect(heard.join('')).not.toContain(kube.token);
  });
});

describe('an API server', () => {
  test.each([
    ['that is not there', async () => ({ server: `https://127.0.0.1:${await freePort()}` }), 'unreachable'],
    ['whose name does not resolve', async () => ({ server: 'https://kube.invalid' }), 'unreachable'],
    [
      'of another authority',
      async () => ({
        'certificate-authority-data': readFileSync(new Authority(world, 'other').certificate).toString('base64'),
      }),
      'tls',
    ],
    ['of another name', async () => ({ 'tls-server-name': 'elsewhere.example' }), 'tls'],
    ['that speaks no TLS', async () => ({ server: `https://127.0.0.1:${(await listenHttp(world)).port}` }), 'tls'],
    [
      'that is silent',
      async () => ({ server: `https://127.0.0.1:${(await listen(world, () => undefined)).port}` }),
      'timed-out',
    ],
  ])('%s is told as such', async (_, cluster, kind) => {
    const file = kube.writeKubeconfig({ token: kube.token }, await cluster());
    const asked = { context: kube.context, namespace: null, environment: environment(file) };
    const limitMs = kind === 'timed-out' ? 500 : 60_000;
    expect(await faultOf(Cluster.read(asked, limitMs, over.signal))).toMatchObject({ kind });
  });

  test('that refuses the login, or is none, is told as such', async () => {
    expect(await faultOf(read(kube.writeKubeconfig({ token: 'expired' })))).toMatchObject({ kind: 'unauthorized' });
    kube.intercept = (_, response) => {
      response.writeHead(200, { 'content-type': 'text/html' }).end('<html>Log in</html>');
      return true;
    };
    expect(await faultOf(read())).toMatchObject({
      kind: 'not-kubernetes',
      message: expect.stringContaining('text/html'),
    });
    kube.intercept = (_, response) => {
      response.writeHead(403, { 'content-type': 'text/html' }).end('<html>blocked</html>');
      return true;
    };
    expect(await faultOf(read())).toMatchObject({ kind: 'not-kubernetes' });
  });

  test('breaks off, or answers without an end, and is cut off', async () => {
    kube.intercept = (_, response) => {
      response.writeHead(200, { 'content-type': 'application/json', 'content-length': '100' }).write('{"kind"');
      response.destroy();
      return true;
    };
    await faultOf(read());
    kube.intercept = (_, response) => {
      response.writeHead(200, { 'content-type': 'application/json' });
      const chunk = Buffer.alloc(1024 * 1024, ' ');
      const pour = () => {
        while (!response.destroyed && response.write(chunk));
      };
      response.on('drain', pour);
      pour();
      return true;
    };
    const api = await open();
    // A busy machine may not get that far in time.
    expect(['too-large', 'timed-out']).toContain((await faultOf(api.get(pods))).kind);
    api.close();
  });

  test('gives lists page by page; an expired one counts as far as it was read', async () => {
    const small = await KubernetesServer.start(world);
    for (let index = 0; index < 7; index += 1) small.service(`s${index}`, { app: 'x' });
    small.maxPage = 3;
    const api = await Api.open(small.context, environment(small.kubeconfig), over.signal);
    const listed = await api.list('/api/v1/namespaces/shop/services');
    expect(listed.items.map(({ kind, metadata }) => `${kind} ${(metadata as { name: string }).name}`)).toEqual(
      Array.from({ length: 7 }, (_, index) => `Service s${index}`),
    );
    expect(listed.isCut).toBe(false);
    small.intercept = (request, response) => {
      if (!request.url?.includes('continue')) return false;
      response
        .writeHead(410, { 'content-type': 'application/json' })
        .end(JSON.stringify({ kind: 'Status', code: 410, reason: 'Expired' }));
      return true;
    };
    expect(await api.list('/api/v1/namespaces/shop/services')).toMatchObject({ items: { length: 3 }, isCut: true });
    api.close();
  });

  test('that refuses a kind is told with the rule that would allow it; the rest counts', async () => {
    kube.secret('login', { password: 'x' });
    kube.deployment('web', {
      image: 'web:1',
      env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'login', key: 'password' } } }],
    });
    kube.forbidden.add('get secrets').add('list networkpolicies');
    const cluster = await read();
    expect(cluster.notChecked).toEqual([
      {
        what: 'networkpolicies of the namespace shop',
        why: expect.stringMatching(
          /namespace shop.*\["networking\.k8s\.io"\], resources: \["networkpolicies"\], verbs: \["list"\]/,
        ),
      },
      {
        what: 'the secrets login of the namespace shop',
        why: expect.stringMatching(/apiGroups: \[""\], resources: \["secrets"\], verbs: \["get"\]/),
      },
    ]);
    expect(cluster.live.isSeen('Secret', 'login')).toBe(false);
    await cluster.close();
  });

  test('is asked for the Secrets alone that workloads name', async () => {
    kube.secret('of-others', { token: world.secret() });
    kube.requests.length = 0;
    await (await read()).close();
    expect(kube.requests.filter((each) => each.includes('secrets'))).toEqual([
      'GET /api/v1/namespaces/shop/secrets/login',
    ]);
  });
});
