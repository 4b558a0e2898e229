import { mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { z } from 'zod';
import { isRoot } from '../../common/os/root.ts';
import { runProgram } from '../../common/os/run-program.ts';
import { quoted } from '../../common/text/quoted.ts';
import { runErrors } from '../contract/errors.ts';
import { defineOperation, losesNothing, type State } from '../plan/operation.ts';
import { letExpire, newCopyFolder } from '../restart/copies.ts';
import { KnownProcess, statOfSame } from '../runners/processes/same-process.ts';
import { isOfServer } from '../servers/reading.ts';
import { saveSnapshot } from '../servers/snapshot.ts';
import type { Tools } from '../servers/tools.ts';

const Input = z.object({
  manager: z.enum(['apt', 'dnf']),
  names: z.array(z.string()).min(1),
  from: z.string(),
  to: z.string(),
  server: z.string(),
  /** A replica's primary has its data, and a Sentinel has none. */
  needsCopy: z.boolean(),
  process: KnownProcess,
});
type Input = z.infer<typeof Input>;

const installMs = 1_800_000;

/**
 * Installs a newer version of a server's package. The package would restart its default service by itself, which may be
 * another server, or a primary. That is held back, so that a later step restarts the right one with all its guards.
 */
export const installPackage = defineOperation('install-package', Input, {
  describe: (input) => ({
    title: `Install ${input.names.join(', ')} ${input.to}, without restarting a server`,
    changes: [{ what: input.names[0] ?? '', from: input.from, to: input.to }],
    effect: 'safe',
    ...(input.needsCopy && { saves: `a copy of the data of ${input.server}` }),
    undo: null,
    needsRoot: true,
    // By hand, the package restarts the server.
    commands: [],
    seconds: 20,
  }),
  loses: losesNothing,
  observe: stateOf,
  isRepeatable: true,
  save: async ({ server, needsCopy }, tools) => {
    requireRoot();
    return { copy: needsCopy ? await copyOf(server, tools) : null };
  },
  do: async (input, tools, { copy }) => {
    // A resumed run doesn't save again.
    requireRoot();
    const { manager, names, to } = input;
    const packages = names.map((name) => (manager === 'apt' ? `${name}=${to}` : `${name}-${to}`));
    const install = manager === 'apt' ? ['apt-get', 'install', '--only-upgrade', '--no-remove'] : ['dnf', 'upgrade'];
    const call = [...install, '-y', ...packages];
    tools.progress(`Downloading ${to}`);
    await succeed([...call, manager === 'apt' ? '--download-only' : '--downloadonly'], tools.signal, refresh[manager]);
    tools.progress(`Installing ${to}`);
    // Ctrl-C waits: a killed package manager leaves a half-installed package.
    const patient = new AbortController().signal;
    if (manager === 'apt') await withoutServiceScripts((options) => succeed([...call, ...options], patient));
    else await succeed(call, patient).finally(() => tools.program(['systemctl', 'daemon-reload']));
    return copy === null ? 'installed' : `a copy of the data is in ${copy}`;
  },
  check: async (input, tools, { copy }) => {
    if ((await stateOf(input, tools)).is !== 'after')
      return `${input.names.join(', ')} doesn't have the version ${input.to}`;
    if (statOfSame(input.process) === null)
      return `${input.server} was stopped during the update, so its data and settings weren't compared`;
    // The restart makes its own copy.
    if (copy !== null) letExpire(join(tools.project, copy, '..'));
    return null;
  },
});

function requireRoot(): void {
  if (!isRoot()) throw runErrors.notPossible({ why: 'only root may install a package', needsSudo: true });
}

const refresh = {
  apt: 'If the package lists are old, refresh them, and run this again: sudo apt-get update',
  dnf: 'If the package lists are old, refresh them, and run this again: sudo dnf makecache',
};

/** `unknown`: it is half installed, or has a third version. */
async function stateOf({ manager, names, from, to }: Input, tools: Tools): Promise<State> {
  const fields = ['db:Status-Status', 'Version'].map((field) => `\${${field}}`).join(' ');
  const { stdout } = await tools.program(
    manager === 'apt'
      ? ['dpkg-query', '--show', `--showformat=${fields}\n`, ...names]
      : ['rpm', '--query', '--queryformat', 'installed %{VERSION}-%{RELEASE}\n', ...names],
  );
  if (stdout === `installed ${to}\n`.repeat(names.length)) return { is: 'after' };
  return { is: stdout.includes(`installed ${from}\n`) && !stdout.includes(` ${to}\n`) ? 'before' : 'unknown' };
}

/** Returns its path. Null: it failed, and the user accepts that. */
async function copyOf(server: string, tools: Tools): Promise<string | null> {
  const folder = newCopyFolder(tools.folder, 'before-update');
  try {
    await saveSnapshot(server, join(folder, 'dump.rdb'), tools);
    return relative(tools.project, join(folder, 'dump.rdb'));
  } catch (error) {
    await rm(folder, { recursive: true });
    if (tools.acceptsDataLoss && isOfServer(error) && !tools.signal.aborted) return null;
    throw error;
  }
}

/**
 * The scripts of a package start and stop services through two programs. For this one call, apt finds ones that do
 * nothing. A `policy-rc.d` would do that too, but would stay behind after a crash.
 */
async function withoutServiceScripts(install: (options: string[]) => Promise<void>): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'rediscue-update-'));
  try {
    for (const name of ['invoke-rc.d', 'deb-systemd-invoke']) await symlink('/bin/true', join(folder, name));
    const path = `DPkg::Path=${folder}:/usr/sbin:/usr/bin:/sbin:/bin`;
    // The user's redis.conf stays.
    await install(['-o', path, '-o', 'DPkg::Options::=--force-confold', '-o', 'DPkg::Lock::Timeout=60']);
  } finally {
    await rm(folder, { recursive: true });
  }
}

async function succeed(argv: readonly string[], signal: AbortSignal, hint?: string): Promise<void> {
  const quiet = argv[0] === 'dnf' ? { SYSTEMD_OFFLINE: '1' } : { DEBIAN_FRONTEND: 'noninteractive' };
  const environment = { ...process.env, ...quiet, NEEDRESTART_SUSPEND: '1', LC_ALL: 'C' };
  const { status, stdout, stderr } = await runProgram(argv, '/', signal, { timeoutMs: installMs, environment });
  if (status === 0) return;
  const lines = (stderr.trim() || stdout.trim()).split('\n');
  const why = (lines.find((line) => /^(E|Error):/.test(line)) ?? lines.at(-1) ?? '').slice(0, 200).replace(/\.$/, '');
  throw runErrors.failed({
    program: argv.slice(0, 2).map(quoted).join(' '),
    why: [why, hint].filter(Boolean).join('. '),
  });
}
