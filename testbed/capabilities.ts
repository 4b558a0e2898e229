import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromiumProgram } from './browser.ts';
import { canLimitCpu } from './cpu-group.ts';
import { pathWithHelm } from './helm.ts';
import { findProgram } from './managed/programs.ts';
import { asNobody } from './other-user.ts';
import { postgresqlFolder } from './postgresql.ts';

const works = (command: string, ...args: string[]) =>
  spawnSync(command, args, { stdio: 'ignore', timeout: 120_000 }).status === 0;
/** For programs that take long to start. */
const isInstalled = (program: string, path = process.env.PATH ?? '') =>
  path.split(delimiter).some((folder) => existsSync(join(folder, program)));
const pythonModules = JSON.stringify(['redis', 'hiredis', 'gevent', 'eventlet', 'uvloop']);
const isRoot = process.getuid?.() === 0;

/** What a test may need besides Node.js: whether it is there, and how to get it. */
export const capabilities = {
  server: {
    has: () => works('redis-server', '--version') || works('valkey-server', '--version'),
    how: 'install redis-server (Debian: apt-get install redis-server)',
  },
  openssl: { has: () => works('openssl', 'version'), how: 'install openssl' },
  namespaces: {
    has: () => isRoot && works('ip', 'netns', 'list') && works('unshare', '-n', 'true'),
    how: 'run as root with iproute2 (Debian: apt-get install iproute2 iptables)',
  },
  firewall: {
    has: () => isRoot && works('unshare', '-n', 'iptables', '-L'),
    how: 'run as root with iptables (Debian: apt-get install iptables)',
  },
  traffic: {
    has: () => isRoot && works('unshare', '-n', 'tc', 'qdisc', 'add', 'dev', 'lo', 'root', 'netem', 'delay', '1ms'),
    how: 'run as root with tc (Debian: apt-get install iproute2) on a kernel with sch_netem',
  },
  mounts: { has: () => isRoot && works('unshare', '-m', 'mount', '-t', 'tmpfs', 'tmpfs', '/mnt'), how: 'run as root' },
  users: {
    has: () => isRoot && works('setpriv', '--reuid=65534', 'true'),
    how: 'run as root with setpriv (util-linux)',
  },
  readableClone: {
    has: () => {
      const source = join(import.meta.dirname, '../packages/rediscue/package.json');
      return isRoot && works(...asNobody(), process.execPath, '-e', 'fs.readFileSync(process.argv[1])', source);
    },
    how: 'run as root with setpriv (util-linux), and let other users read Node.js and this clone (chmod -R o+rX)',
  },
  cgroups: {
    has: () => isRoot && canLimitCpu(),
    how: 'run as root where control groups can be made (a Linux host, not a plain container)',
  },
  tracer: {
    has: () => works('strace', '-f', '-o', '/dev/null', 'true'),
    how: 'install strace (Debian: apt-get install strace)',
  },
  pythonClients: {
    has: () =>
      works('/usr/bin/python3', '-c', `import importlib.util as u; exit(not all(map(u.find_spec, ${pythonModules})))`),
    how: 'on Debian: apt-get install python3-redis python3-hiredis python3-gevent python3-eventlet python3-uvloop',
  },
  rubyClients: {
    has: () => works('ruby', '-e', '%w[redis hiredis bundler].each { |name| gem name }'),
    how: 'on Debian: apt-get install ruby-redis ruby-hiredis bundler',
  },
  queueLibraries: {
    has: () =>
      works(
        '/usr/bin/python3',
        '-c',
        "import importlib.util as u; exit(not all(map(u.find_spec, ['celery', 'rq'])))",
      ) && works('/usr/bin/ruby', '-e', 'gem "sidekiq"'),
    how: 'on Debian: apt-get install python3-celery python3-redis python3-rq ruby-sidekiq',
  },
  phpClients: {
    has: () => works('php', '-r', 'exit(class_exists("Redis") && stream_resolve_include_path("Predis") ? 0 : 1);'),
    how: 'on Debian: apt-get install php-cli php-redis php-predis',
  },
  postgresql: {
    has: () => postgresqlFolder() !== null && (!isRoot || works('setpriv', '--reuid=65534', 'true')),
    how: 'install PostgreSQL (Debian: apt-get install postgresql); as root with setpriv (util-linux)',
  },
  kvrocks: {
    has: () => findProgram('kvrocks') !== undefined,
    how: 'install Kvrocks (micromamba create -p ~/.cache/rediscue-tests/kvrocks -c conda-forge kvrocks)',
  },
  twemproxy: {
    has: () => findProgram('nutcracker') !== undefined,
    how: 'install twemproxy (Debian: apt-get install nutcracker)',
  },
  haproxy: { has: () => isInstalled('haproxy'), how: 'install HAProxy (Debian: apt-get install haproxy)' },
  socat: { has: () => isInstalled('socat'), how: 'install socat (Debian: apt-get install socat)' },
  sshd: {
    has: () =>
      isRoot &&
      existsSync('/usr/sbin/sshd') &&
      ['zsh', 'busybox'].every((program) => isInstalled(program)) &&
      works('unshare', '--mount', '--net', '--pid', '--fork', 'true'),
    how: 'run as root with sshd (Debian: apt-get install openssh-server zsh busybox-static iproute2)',
  },
  lsof: {
    has: () => ['lsof', 'ps'].every((program) => isInstalled(program)),
    how: 'install lsof and ps (Debian: apt-get install lsof procps)',
  },
  jq: { has: () => works('jq', '--version'), how: 'install jq (Debian: apt-get install jq)' },
  systemd: { has: () => works('systemd-analyze', '--version'), how: 'install systemd' },
  busybox: {
    has: () => works('busybox', 'true'),
    how: 'install a static busybox (Debian: apt-get install busybox-static)',
  },
  chromium: {
    has: () => chromiumProgram !== undefined,
    how: 'install Chromium (Debian: apt-get install chromium-headless-shell)',
  },
  kubectl: { has: () => works('kubectl', 'kustomize', '--help'), how: 'install kubectl 1.27 or later' },
  helm: {
    has: () => ['helm', 'kubectl'].every((program) => isInstalled(program, pathWithHelm)),
    how: 'install Helm and kubectl (conda-forge: kubernetes-helm, kubernetes-client)',
  },
  monitoring: {
    has: () =>
      [
        'promtool',
        'amtool',
        'prometheus',
        'prometheus-alertmanager',
        'prometheus-node-exporter',
        'prometheus-blackbox-exporter',
        'prometheus-redis-exporter',
      ].every((program) => isInstalled(program)),
    how:
      'install Prometheus (Debian: apt-get install prometheus prometheus-alertmanager prometheus-redis-exporter ' +
      'prometheus-node-exporter prometheus-blackbox-exporter)',
  },
  compose: {
    has: () => isInstalled('docker-compose'),
    how: 'install docker-compose (Debian: apt-get install docker-compose)',
  },
  containers: {
    has: () =>
      isRoot &&
      ['podman', 'runc', 'nsenter'].every((program) => isInstalled(program)) &&
      works('unshare', '--mount', '--net', '--pid', '--fork', 'true'),
    how: 'install podman (Debian: apt-get install podman runc netavark aardvark-dns iptables iproute2), run as root',
  },
} as const;

export type Capability = keyof typeof capabilities;

const known = new Map<Capability, boolean>();

/** Whether this machine has it. Checked once. */
export function can(name: Capability): boolean {
  const answer = known.get(name) ?? capabilities[name].has();
  known.set(name, answer);
  return answer;
}
