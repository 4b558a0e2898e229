import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

export const onPath = (program) =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .concat('/usr/sbin', '/sbin', '/usr/lib/podman', ...versionsOfPostgresql())
    .some((folder) => existsSync(join(folder, program)));
/** Debian has a separate folder for the programs of each version. */
const versionsOfPostgresql = () => {
  const folder = '/usr/lib/postgresql';
  return existsSync(folder) ? readdirSync(folder).map((version) => join(folder, version, 'bin')) : [];
};
const hasServer = () => onPath('redis-server') || onPath('valkey-server');
export const run = (command, args, options = {}) =>
  spawnSync(command, args, { stdio: ['ignore', 2, 2], ...options }).status === 0;

/** Supported package managers, with their names of the packages. */
const managers = [
  {
    program: 'apt-get',
    refresh: ['update', '-q'],
    install: ['install', '-y', '-q', '--no-install-recommends'],
    server: ['redis-server', 'redis-tools'],
    environment: { DEBIAN_FRONTEND: 'noninteractive' },
  },
  { program: 'dnf', install: ['install', '-y'], server: ['valkey'] },
  { program: 'apk', install: ['add'], server: ['redis'] },
  { program: 'pacman', install: ['-S', '--noconfirm'], server: ['valkey'] },
  { program: 'brew', install: ['install'], server: ['redis'], asUser: true },
];

/**
 * Makes sure that redis-server or valkey-server is installed. If it cannot install one, it throws the command to type.
 */
export function installServer() {
  if (process.platform === 'win32')
    throw new Error('On Windows, this needs WSL (Windows Subsystem for Linux), because it starts Redis servers.');
  if (hasServer()) return;
  // Macs have none of the other package managers.
  if (process.platform === 'darwin' && !onPath('brew'))
    throw new Error(
      'Redis is missing. Install Homebrew (https://brew.sh), type this, and call again:\n\n    brew install redis\n',
    );
  const manager = managers.find(({ program }) => onPath(program));
  if (!manager)
    throw new Error(
      'Neither redis-server nor valkey-server is on this machine, and no package manager is known. Install one of them and call again.',
    );
  install(manager, manager.server);
  if (!hasServer()) throw new Error(`${manager.server.join(' ')} was installed, but no redis-server is on the PATH.`);
}

/**
 * Other programs that the fault tests need. They are only installed under CI. On a developer's machine, tests that need
 * more are skipped and say so.
 */
export function installTestPackages() {
  const apt = managers[0];
  if (!process.env.CI || !onPath('apt-get')) return;
  const wanted = {
    ip: 'iproute2',
    iptables: 'iptables',
    openssl: 'openssl',
    setpriv: 'util-linux',
    initdb: 'postgresql',
    busybox: 'busybox-static',
    lsof: 'lsof',
    'systemd-analyze': 'systemd',
    podman: 'podman',
    'docker-compose': 'docker-compose',
    runc: 'runc',
    netavark: 'netavark',
    'aardvark-dns': 'aardvark-dns',
    jq: 'jq',
    faketime: 'faketime',
    strace: 'strace',
    socat: 'socat',
    sshd: 'openssh-server',
    zsh: 'zsh',
    nutcracker: 'nutcracker',
    haproxy: 'haproxy',
    'chromium-headless-shell': 'chromium-headless-shell',
    promtool: 'prometheus',
    amtool: 'prometheus-alertmanager',
    'prometheus-redis-exporter': 'prometheus-redis-exporter',
    'prometheus-node-exporter': 'prometheus-node-exporter',
    'prometheus-blackbox-exporter': 'prometheus-blackbox-exporter',
  };
  // Real clients, for the tests of `diagnose -- COMMAND`. They have no program to look for.
  const libraries = [
    ...['redis', 'hiredis', 'gevent', 'eventlet', 'uvloop'].map((name) => `python3-${name}`),
    ...['ruby-redis', 'ruby-hiredis', 'bundler', 'php-cli', 'php-redis', 'php-predis'],
    // Real queue libraries, for the tests of the table of queues.
    ...['python3-celery', 'python3-rq', 'ruby-sidekiq'],
  ];
  const isInstalled = (name) =>
    spawnSync('dpkg-query', ['--status', name], { encoding: 'utf8' }).stdout?.includes('Status: install ok installed');
  const missing = Object.entries(wanted)
    .filter(([program]) => !onPath(program))
    .map(([, name]) => name)
    .concat(libraries.filter((name) => !isInstalled(name)))
    .concat(hasServer() ? [] : apt.server);
  // A machine of CI is thrown away, so dpkg need not wait for the disk after each file.
  const hurried = { ...apt, install: [...apt.install, '-o', 'Dpkg::Options::=--force-unsafe-io'] };
  if (missing.length > 0) install(hurried, missing);
  installFromConda(['kvrocks'], ['kvrocks=2.14']);
  installFromConda(['helm', 'kubectl'], ['kubernetes-helm', 'kubernetes-client']);
}

/** For programs that Debian lacks. They go into a folder with the name of the first one. */
function installFromConda(programs, packages) {
  const folder = join(homedir(), '.cache/rediscue-tests', programs[0]);
  const isThere = (program) => onPath(program) || existsSync(join(folder, 'bin', program));
  if (programs.every(isThere) || !onPath('micromamba')) return;
  console.error(`Installing ${programs.join(', ')} in ${folder}`);
  if (!run('micromamba', ['create', '-y', '-q', '-p', folder, '-c', 'conda-forge', ...packages], { timeout: 300_000 }))
    console.error(`Can't install ${programs.join(', ')}.`);
}

/** Installs the packages of the programs that are missing. `wanted` has the package of each program. */
export function installFromDebian(wanted) {
  const missing = Object.entries(wanted).filter(([program]) => !onPath(program));
  if (missing.length > 0)
    install(
      managers[0],
      missing.map(([, name]) => name),
    );
}

function install(manager, packages) {
  const isRoot = process.getuid?.() === 0;
  const bySudo = !isRoot && !manager.asUser;
  const line = `${bySudo ? 'sudo ' : ''}${manager.program} ${manager.install.join(' ')} ${packages.join(' ')}`;
  if (bySudo && !run('sudo', ['-n', 'true'], { stdio: 'ignore' }))
    throw new Error(`Missing: ${packages.join(', ')}. Type this, then call again:\n\n    ${line}\n`);
  console.error(`Installing ${packages.join(', ')}: ${line}`);
  const as = (args) =>
    bySudo
      ? run('sudo', ['-n', manager.program, ...args])
      : run(manager.program, args, { env: { ...process.env, ...manager.environment } });
  const unblock = keepServicesDown(isRoot && manager.program === 'apt-get');
  try {
    if (manager.refresh && !as(manager.refresh))
      console.error(
        `\`${manager.program} ${manager.refresh.join(' ')}\` failed; trying with the lists that are there.`,
      );
    if (!as([...manager.install, ...packages]))
      throw new Error(`This command failed. See its output above:\n\n    ${line}\n`);
  } finally {
    unblock();
  }
}

/** Debian starts a service when its package is installed. We only want the program. */
function keepServicesDown(applies) {
  const policy = '/usr/sbin/policy-rc.d';
  if (!applies || existsSync(policy)) return () => {};
  writeFileSync(policy, '#!/bin/sh\nexit 101\n', { mode: 0o755 });
  return () => rmSync(policy, { force: true });
}
