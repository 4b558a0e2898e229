// Starts the control plane and the node, inside the namespaces of isolate.sh. Exits when one of their programs does.
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../eventually.ts';
import { Cluster, nodeAddress } from './cluster.ts';
import { busyboxImage } from './images.ts';

const [programs = ''] = process.argv.slice(2);
const cluster = new Cluster();
const at = (name: string) => join(cluster.folder, name);
const pauseImage = 'localhost/pause:1';
const patiently = { withinMs: 300_000, everyMs: 500 };
const since = performance.now();

function written(name: string, content: string | object): string {
  writeFileSync(at(name), typeof content === 'string' ? content : JSON.stringify(content));
  return at(name);
}

function start(name: string, flags: Record<string, string | number | boolean>, command = [name]): void {
  const log = openSync(at(`${name}.log`), 'w');
  const args = [...command.slice(1), ...Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)];
  spawn(command[0] as string, args, { stdio: ['ignore', log, log] }).once('exit', () => {
    console.error(`${name} has exited:\n${readFileSync(at(`${name}.log`), 'utf8').slice(-2000)}`);
    process.exit(1);
  });
}

/** One authority, one certificate for the API server, and one for all of its clients. */
function createCredentials(): void {
  const openssl = (...args: string[]) => execFileSync('openssl', args, { cwd: cluster.folder, stdio: 'pipe' });
  const request = (name: string, subject: string, ...more: string[]) =>
    openssl(
      ...'req -x509 -days 30 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256'.split(' '),
      ...['-subj', subject, '-keyout', `${name}.key`, '-out', `${name}.crt`, ...more],
    );
  const signed = ['-CA', 'ca.crt', '-CAkey', 'ca.key', '-addext', 'basicConstraints=CA:FALSE'];
  request('ca', '/CN=authority');
  const names = `IP:127.0.0.1,IP:${nodeAddress},IP:10.96.0.1,DNS:kubernetes.default.svc`;
  request('server', '/CN=kubernetes', ...signed, '-addext', `subjectAltName=${names}`);
  request('client', '/CN=admin/O=system:masters', ...signed);
  openssl('genrsa', '-out', 'accounts.key', '2048');
  writeFileSync(
    at('kubeconfig'),
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [
        { name: 'test', cluster: { server: 'https://127.0.0.1:6443', 'certificate-authority': at('ca.crt') } },
      ],
      users: [{ name: 'admin', user: { 'client-certificate': at('client.crt'), 'client-key': at('client.key') } }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'admin' } }],
      'current-context': 'test',
    }),
    { mode: 0o600 },
  );
}

async function startControlPlane(): Promise<void> {
  const etcd = 'http://127.0.0.1:2379';
  start('etcd', {
    'data-dir': '/run/etcd',
    'listen-client-urls': etcd,
    'advertise-client-urls': etcd,
    'listen-peer-urls': 'http://127.0.0.1:2380',
  });
  start('kube-apiserver', {
    'etcd-servers': etcd,
    'advertise-address': nodeAddress,
    'service-cluster-ip-range': '10.96.0.0/16',
    'authorization-mode': 'RBAC',
    'tls-cert-file': at('server.crt'),
    'tls-private-key-file': at('server.key'),
    'client-ca-file': at('ca.crt'),
    'service-account-key-file': at('accounts.key'),
    'service-account-signing-key-file': at('accounts.key'),
    'service-account-issuer': 'https://kubernetes.default.svc',
    'kubelet-preferred-address-types': 'InternalIP',
    'kubelet-client-certificate': at('client.crt'),
    'kubelet-client-key': at('client.key'),
  });
  await eventually('the API server is ready', () => cluster.kubectl('get', '--raw', '/readyz'), patiently);
  const alone = { kubeconfig: at('kubeconfig'), 'leader-elect': false, 'secure-port': 0 };
  start('kube-scheduler', alone);
  start('kube-controller-manager', {
    ...alone,
    'service-account-private-key-file': at('accounts.key'),
    'root-ca-file': at('ca.crt'),
    'flex-volume-plugin-dir': '/run/volume-plugins',
  });
}

async function startRuntime(): Promise<void> {
  mkdirSync(at('cni'));
  const ipam = { type: 'host-local', subnet: '10.244.0.0/24', routes: [{ dst: '0.0.0.0/0' }] };
  written('cni/pods.conflist', {
    cniVersion: '0.4.0',
    name: 'pods',
    plugins: [{ type: 'bridge', bridge: 'cni0', isGateway: true, hairpinMode: true, ipam }],
  });
  const settings = `version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "${pauseImage}"
restrict_oom_score_adj = true
disable_apparmor = true
disable_hugetlb_controller = true
cni.bin_dir = "${join(programs, 'debian/usr/lib/cni')}"
cni.conf_dir = "${at('cni')}"
`;
  start('containerd', { config: written('containerd.toml', settings) });
  await eventually('containerd answers', () => cluster.run('ctr', ['version']), patiently);
  await cluster.loadImage(pauseImage, (root) => ({ ...busyboxImage(root), entrypoint: ['sleep', '2147483647'] }));
}

function startNode(): void {
  const kubeconfig = at('kubeconfig');
  const config = written('kubelet.json', {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    containerRuntimeEndpoint: 'unix:///run/containerd/containerd.sock',
    cgroupDriver: 'cgroupfs',
    failSwapOn: false,
    clusterDNS: [nodeAddress],
    clusterDomain: 'cluster.local',
    resolvConf: '',
    oomScoreAdj: 0,
    localStorageCapacityIsolation: false,
    imageGCHighThresholdPercent: 100,
    evictionHard: { 'memory.available': '100Mi' },
    volumePluginDir: '/run/volume-plugins',
    authentication: { x509: { clientCAFile: at('ca.crt') }, webhook: { enabled: false } },
    authorization: { mode: 'AlwaysAllow' },
  });
  start('kubelet', { kubeconfig, config, 'node-ip': nodeAddress });
  // With 0, it leaves the kernel's values alone.
  start('kube-proxy', {
    kubeconfig,
    'proxy-mode': 'iptables',
    'oom-score-adj': 0,
    'conntrack-max-per-core': 0,
    'conntrack-tcp-timeout-established': 0,
    'conntrack-tcp-timeout-close-wait': 0,
  });
  // Sentinels stop working for 30 seconds when a name takes two.
  start('add-ons', {}, ['nice', '-n', '-15', process.execPath, join(import.meta.dirname, 'add-ons.ts')]);
}

createCredentials();
await Promise.all([startControlPlane(), startRuntime()]);
startNode();
await cluster.apply({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'local', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner: 'kubernetes.io/no-provisioner',
});
await eventually('the node is ready', () => cluster.kubectl('wait', '--for=condition=Ready', 'node/node'), patiently);
await eventually('pods can be created', () => cluster.kubectl('get', 'serviceaccount', 'default'), patiently);
console.error(`The cluster is up (${Math.round((performance.now() - since) / 1000)} s). Logs: ${cluster.folder}`);
