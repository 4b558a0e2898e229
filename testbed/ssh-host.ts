import { chownSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from './eventually.ts';
import { type Namespace, namespace } from './network.ts';
import type { World } from './world.ts';

interface SshHostOptions {
  /** The account's shell. */
  shell?: string;
  /** This Node.js is on the far PATH. Default: none. */
  node?: string;
  /** Its tools and its `sh` are those of BusyBox, as on Alpine. */
  isBusybox?: boolean;
  /** Scripts that replace tools, such as `uname`. */
  tools?: Record<string, string>;
  /** The home is a file system in memory, with these options: `noexec`, `size=1m`. */
  homeMount?: string;
  /** Its system has no libatomic. */
  lacksLibatomic?: boolean;
  /** Lines of sshd_config. */
  config?: readonly string[];
}

export interface SshHost {
  network: Namespace;
  /** The far /home/far, unless it has a mount. */
  home: string;
  /** Its PATH has an `ssh` that knows the hosts `far`, and `behind`, which is the same one behind a jump host. */
  environment: { PATH: string };
  /** The configuration of that `ssh`. */
  configFile: string;
  /** Runs a line with plain ssh, and throws if it fails. */
  run(line: string): string;
  logins(): number;
}

/** A shell command for a mount namespace. */
export const hideLibatomic = 'mount --bind /dev/null "$(realpath /usr/lib/*-linux-gnu/libatomic.so.1)"';

const user = 4321;
/** There is no tar, as on minimal systems. */
const usedTools = 'sh cat chmod df dirname env find gzip head id ln ls mkdir mkfifo mktemp mv readlink rm rmdir uname';

/** A real sshd with an ordinary user, and with a network, processes, home and temporary folders of its own. */
export async function startSshHost(world: World, options: SshHostOptions = {}): Promise<SshHost> {
  const { shell = '/bin/bash', node, isBusybox, tools = {}, homeMount, lacksLibatomic, config = [] } = options;
  const network = namespace(world);
  const [far, near] = [join(world.folder, 'far'), join(world.folder, 'near')];
  for (const folder of [`${far}/far`, `${far}/tools`, near]) mkdirSync(folder, { recursive: true });
  chownSync(`${far}/far`, user, user);
  // An existing file may be a link to a real tool, which must not be overwritten.
  for (const [name, script] of Object.entries(tools))
    writeFileSync(`${far}/tools/${name}`, `#!/bin/sh\n${script}\n`, { mode: 0o755, flag: 'wx' });
  for (const name of `${usedTools} getconf sleep`.split(' ').filter((each) => !(each in tools))) {
    const real = ['/usr/bin', '/bin'].map((folder) => `${folder}/${isBusybox ? 'busybox' : name}`).find(existsSync);
    if (real !== undefined) symlinkSync(real, `${far}/tools/${name}`);
  }
  for (const key of [`${far}/host-key`, `${near}/key`])
    world.run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
  writeFileSync(`${far}/authorized`, readFileSync(`${near}/key.pub`));
  writeFileSync(`${far}/passwd`, `${readFileSync('/etc/passwd', 'utf8')}far:*:${user}:${user}::/home/far:${shell}\n`);
  const settings = ['HostKey /home/host-key', 'AuthorizedKeysFile /home/authorized', 'StrictModes no', 'PidFile none'];
  writeFileSync(`${far}/sshd_config`, [...config, ...settings, 'SetEnv PATH=/home/tools LANG=C.UTF-8', ''].join('\n'));

  const mounts = [
    `mount --bind ${far} /home`,
    'mount --bind /home/passwd /etc/passwd',
    ...(node === undefined ? [] : [`: >/home/tools/node && mount --bind ${node} /home/tools/node`]),
    ...(homeMount === undefined ? [] : [`mount -t tmpfs -o ${homeMount},uid=${user} tmpfs /home/far`]),
    ...['/run', '/tmp', '/var/tmp', '/dev/shm'].map((folder) => `mount -t tmpfs tmpfs ${folder}`),
    ...(lacksLibatomic ? [hideLibatomic] : []),
    'mkdir -m 755 /run/sshd',
  ];
  let log = '';
  const apart = ['unshare', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
  // The shell stays, and collects the processes whose parents have exited.
  const start = `${mounts.join(' && ')} && /usr/sbin/sshd -D -e -f /home/sshd_config; exit`;
  world.spawn('ip', [...network.exec.slice(1), ...apart, 'bash', '-c', start], { onOutput: (text) => (log += text) });
  await eventually('sshd listens', () => {
    if (!log.includes('Server listening')) throw new Error(log);
    return true;
  });

  const configFile = `${near}/config`;
  const known = ['StrictHostKeyChecking no', 'UserKnownHostsFile /dev/null', 'LogLevel ERROR', 'BatchMode yes'];
  const hosts = ['Host far', `HostName ${network.inside}`, 'Host behind', 'HostName 127.0.0.1', 'ProxyJump far'];
  writeFileSync(configFile, [...hosts, 'Host *', 'User far', `IdentityFile ${near}/key`, ...known, ''].join('\n'));
  // ssh looks for its configuration in the account's home, whatever HOME is.
  writeFileSync(`${near}/ssh`, `#!/bin/sh\nexec /usr/bin/ssh -F ${configFile} "$@"\n`, { mode: 0o755 });
  return {
    network,
    home: `${far}/far`,
    environment: { PATH: `${near}:${process.env.PATH}` },
    configFile,
    run: (line) => world.run(`${near}/ssh`, ['far', line]),
    logins: () => log.split('Accepted publickey').length - 1,
  };
}
