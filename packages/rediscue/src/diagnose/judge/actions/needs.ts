import type { Action, Step } from './action.ts';

/**
 * The requirements of an action, besides a shell. `password`, `admin-password`: in REDISCLI_AUTH. `editor`: something
 * is changed by hand. `root`: the rights of the machine's administrator. `cluster`, `cloud`: credentials for the
 * cluster or the provider.
 */
export const needs = ['password', 'admin-password', 'root', 'editor', 'cluster', 'cloud'] as const;
export type Need = (typeof needs)[number];

/** Only the administrator may change files here, and often read them. */
export const systemFolder = /^\/(?:etc|proc|sys|usr|var\/lib)\//;

export function needsOf({
  save = [],
  steps,
  edits = [],
  needsRoot,
}: Pick<Action, 'save' | 'steps' | 'edits' | 'needsRoot'>): Need[] {
  const all = [...save, ...steps].flatMap(needsOfStep);
  const found = new Set(steps.length === 0 ? [...all, 'editor' as const] : all);
  if (edits.length > 0) found.delete('editor');
  if (needsRoot) found.add('root');
  return needs.filter((need) => found.has(need));
}

function needsOfStep(step: Step): Need[] {
  switch (step.do) {
    case 'edit':
      return ['editor'];
    case 'keep':
      return !step.container && systemFolder.test(step.file) ? ['root'] : [];
    case 'write':
      return systemFolder.test(step.file) ? ['root'] : [];
    case 'export':
    case 'unset':
      return [];
    case 'wait':
    case 'command': {
      const { password, pod } = step.server;
      const found: Need[] = pod === null ? [] : ['cluster'];
      if (password === 'admin') found.push('admin-password');
      if (password === 'application') found.push('password');
      return found;
    }
    case 'request':
      return ['cloud'];
    case 'run': {
      if (step.needsPassword) return ['password'];
      const [program = ''] = step.argv;
      if (/^(gcloud|aws|az|railway|upstash|terraform|tofu|gh)$/.test(program)) return ['cloud'];
      if (program === 'kubectl') return ['cluster'];
      // The command that `xargs` runs counts as a program too.
      const calls = [step.argv, ...(step.into ?? []).map((argv) => (argv[0] === 'xargs' ? argv.slice(1) : argv))];
      return calls.some(([name = '', ...rest]) => isRoots(name, rest)) ? ['root'] : [];
    }
  }
}

export const isRoots = (program: string, rest: readonly string[]): boolean =>
  (program === 'sudo' && rest[0] !== 'rediscue') ||
  program === 'semanage' ||
  /^(sysctl|prlimit|chown|install|mount|setfacl|nsenter|runuser|swapoff|service|usermod|useradd|groupadd|chgrp)$/.test(
    program,
  ) ||
  /^(swapon|iptables-save|dmesg|apt-get|dnf)$/.test(program) ||
  (program === 'systemctl' && !/^(status|show|cat|--user)/.test(rest[0] ?? '')) ||
  (/^(cp|mv|rm|sed|tee|mkdir|rmdir|touch|chmod|redis-check-(aof|rdb))$/.test(program) &&
    rest.some((word) => systemFolder.test(word)));
