import { defineErrors } from '../common/errors/errors.ts';
import { bytes } from '../common/text/bytes.ts';
import { printable } from '../common/text/printable.ts';
import { quoted } from '../common/text/quoted.ts';

interface Host {
  host: string;
}
type Why = Host & { why: string };
type Download = { url: string };

/** `make` creates a folder that would do. Without `isFound`, only root can. */
type NoPlace = Why & { folder: string; neededBytes: number; make: string; isFound: boolean };
/** `system` is how the machine describes itself. */
type NoBuild = Host & { system: string; kind: 'musl' | 'old-glibc' | 'other' };
type NeedsDownload = Host & Download & { name: string };

const ssh = (host: string, command: string, ...options: string[]): string =>
  ['ssh', ...options, quoted(host), quoted(command)].join(' ');

const byTunnel = (host: string): string =>
  `Or check Redis through a tunnel, which shows no logs, files or units:\n` +
  `  ssh -N -L 16379:127.0.0.1:6379 ${quoted(host)}\n` +
  'Then, in another terminal: rediscue diagnose redis://127.0.0.1:16379';

/** With RemoveIPC, which is the default, logind removes a user's files in /dev/shm 10 s after the last logout. */
const toOtherPlace = (host: string, make: string): string =>
  /\/dev\/shm\/\S+$/.test(make)
    ? 'Rediscue can go into memory, until systemd removes it after you log out. This opens a shell that has it:\n' +
      `  ${ssh(host, make)} && rediscue ssh ${quoted(host)}`
    : `Make this folder, and run your command again. Rediscue then goes there:\n  ${ssh(host, make)}`;

const waysToNode = {
  musl: 'As root, install Node.js 26 (Alpine: `apk add nodejs-current`), or name a build for musl with --node.',
  'old-glibc':
    'The official Node.js needs glibc 2.28. https://unofficial-builds.nodejs.org has builds for glibc 2.17: ' +
    'download one, version 26 or newer, and name it with --node.',
  other: 'Install Node.js 26 or newer there, or name a build for that system with --node.',
};

export const sshErrors = defineErrors({
  badHost: {
    code: 'ssh/bad-host',
    exit: 2,
    when: "The host of `rediscue ssh` isn't a name or address that ssh takes.",
    say: () => "this isn't a host for ssh",
    hint: 'Use a name from ~/.ssh/config, or a form such as admin@db1 or ssh://admin@db1:2222, without a password.',
  },
  noClient: {
    code: 'ssh/no-client',
    exit: 3,
    when: "The program `ssh` isn't on this machine's PATH.",
    say: () => "ssh isn't installed on this machine",
    hint: 'Install the OpenSSH client. On Debian and Ubuntu, its package is openssh-client.',
  },
  noLogin: {
    code: 'ssh/no-login',
    exit: 3,
    when: "ssh couldn't connect or log in. It prints its own reason first.",
    say: ({ host }: Host) => `ssh couldn't log in to ${host}`,
    hint: ({ host }: Host) =>
      `Keys, ports and jump hosts come from ~/.ssh/config. To see what ssh tries:\n  ssh -v ${quoted(host)} true`,
  },
  noShell: {
    code: 'ssh/no-shell',
    exit: 3,
    when: 'The login worked, but the account runs no POSIX shell, as on many bastions.',
    say: ({ host, why }: Why) => `this account on ${host} can't run a shell${why === '' ? '' : `: ${why}`}`,
    hint: ({ host }: Why) => `Use an account that can.\n${byTunnel(host)}`,
  },
  noSession: {
    code: 'ssh/no-session',
    exit: 3,
    when: "The login worked, but ssh couldn't open a second session for the command.",
    say: ({ host }: Host) => `ssh couldn't start your command on ${host}`,
    hint: ({ host }: Host) =>
      'If sshd allows only one session (MaxSessions), ssh logs in again. It can ask for a password only if nothing ' +
      `is redirected. Use a key, or a shell:\n  rediscue ssh ${quoted(host)}`,
  },
  lost: {
    code: 'ssh/connection-lost',
    exit: 3,
    when: 'The SSH connection ended too early. A change that you had agreed to goes on on the far machine.',
    say: ({ host }: Host & { hasStarted: boolean }) => `the connection to ${host} was lost`,
    hint: ({ host, hasStarted }: Host & { hasStarted: boolean }) =>
      hasStarted
        ? 'If you had agreed to a change, it goes on there. To see how it ended:\n' +
          `  rediscue ssh ${quoted(host)} -- history`
        : "Your command hadn't started. Run this again.",
  },
  noPlace: {
    code: 'ssh/no-place',
    exit: 3,
    when: "Rediscue's folder on the far machine can't be written, has too little room, or may not hold programs.",
    say: ({ host, folder, why }: NoPlace) => `can't use ${folder} on ${host}: ${why}`,
    hint: ({ host, neededBytes, make, isFound }: NoPlace) =>
      isFound
        ? toOtherPlace(host, make)
        : `/var/tmp, /tmp and /dev/shm won't do either. If /opt has ${bytes(neededBytes)} free, make this folder, ` +
          `and run your command again:\n  ${ssh(host, make, '-t')}\n${byTunnel(host)}`,
  },
  noBuild: {
    code: 'ssh/no-node-build',
    exit: 3,
    when: "The far machine has no Node.js that fits, and the official one doesn't run there: musl, or an old glibc.",
    say: ({ host, system }: NoBuild) =>
      `${host} has no Node.js that fits, and the official one doesn't run on ${system}`,
    hint: ({ host, kind }: NoBuild) => `${waysToNode[kind]}\n${byTunnel(host)}`,
  },
  needsDownload: {
    code: 'ssh/needs-download',
    exit: 3,
    when: 'The far machine needs a Node.js that this one lacks, and nobody agreed to the download.',
    say: ({ host }: NeedsDownload) => `${host} has no Node.js that fits, and nothing was downloaded`,
    hint: ({ host, url, name }: NeedsDownload) =>
      `To download it on this machine: rediscue ssh ${quoted(host)} --yes\n` +
      `Or get ${url} yourself, and name it:\n  rediscue ssh ${quoted(host)} --node ${name}`,
  },
  badMirror: {
    code: 'ssh/bad-mirror',
    exit: 2,
    when: "NODEJS_ORG_MIRROR isn't a web address.",
    say: () => "NODEJS_ORG_MIRROR isn't a web address",
    hint: 'Set it to the folder that has the versions of Node.js, such as https://nodejs.org/dist.',
  },
  downloadFailed: {
    code: 'ssh/download-failed',
    exit: 3,
    when: "Node.js couldn't be downloaded.",
    say: ({ url, why }: Download & { why: string }) => `can't download ${url}: ${why}`,
    hint: 'Download it in another way, and name the file with --node. Or set NODEJS_ORG_MIRROR to a mirror.',
  },
  wrongChecksum: {
    code: 'ssh/wrong-checksum',
    exit: 3,
    when: "The downloaded Node.js doesn't have the checksum in SHASUMS256.txt. It isn't used.",
    say: ({ url }: Download) => `${url} doesn't have its published checksum, so it wasn't used`,
    hint: 'Try again. If it repeats, a proxy or mirror changes the file: get it elsewhere, and name it with --node.',
  },
  badNodeFile: {
    code: 'ssh/bad-node-file',
    exit: 2,
    when: "The file of `--node` can't be read, or has no Node.js.",
    say: ({ file, why }: { file: string; why: string }) => `can't take Node.js from ${printable(file)}: ${why}`,
    hint: 'Name an archive from https://nodejs.org/dist, a bundle of Rediscue, or the program `node` itself.',
  },
  nodeFails: {
    code: 'ssh/node-fails',
    exit: 3,
    when: "The Node.js that was copied doesn't run on the far machine, or is too old. It is removed again.",
    say: ({ host, why }: Why & { system: string }) => `this Node.js doesn't run on ${host}: ${why}`,
    hint: ({ host, system }: Why & { system: string }) =>
      `Name a Node.js 26 or newer for ${system} with --node.\n${byTunnel(host)}`,
  },
  noLibatomic: {
    code: 'ssh/no-libatomic',
    exit: 3,
    when: "The far machine lacks the library libatomic, which Node.js needs, and it couldn't be provided without root.",
    say: ({ host }: Host & { install: string }) => `${host} lacks libatomic, which Node.js needs`,
    hint: ({ host, install }: Host & { install: string }) =>
      `Install it, and run your command again:\n  ${ssh(host, `sudo ${install}`, '-t')}\n${byTunnel(host)}`,
  },
  stepFailed: {
    code: 'ssh/set-up-failed',
    exit: 3,
    when: "Copying or starting Rediscue failed on the far machine. A part of a copy isn't kept.",
    say: ({ host, why }: Why) => `can't set up Rediscue on ${host}: ${why}`,
    hint: ({ host }: Why) => `It needs sh, gzip, head, mktemp and mkfifo there.\n${byTunnel(host)}`,
  },
});
