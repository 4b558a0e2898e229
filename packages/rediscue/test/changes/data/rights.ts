// The "Rights" sections of docs/backup.md, docs/archive.md and docs/keys.md.

export type Job = 'backup' | 'archive' | 'whole restore' | 'restore of keys' | 'delete' | 'load';

export interface Rights {
  /** `least`: what the manual requires. `manual`: also what it recommends. */
  kind: 'all' | 'manual' | 'least' | 'one missing';
  rules: readonly string[];
  missing?: string;
}

const backup = '+ping +replconf +psync +info';
const betterBackup =
  '+role +scan +dump +pttl +pexpiretime +select +time +dbsize +function|list +function|dump +memory|usage ' +
  '+acl|list +config|get ~*';
const readKeys = '+select +scan +type +pttl +memory|usage +object|encoding +info +dbsize ~*';

const required: Readonly<Record<Job, string>> = {
  backup,
  archive: backup,
  'whole restore': `${backup} +flushall +select +restore +function ~*`,
  'restore of keys': `${backup} +select +restore +exists +type +dump +pttl +del +unlink +eval +memory|usage ~*`,
  delete: `${readKeys} +unlink +dump +eval +restore`,
  // SET is in the file.
  load: `${readKeys} +restore +set`,
};

const recommended: Readonly<Partial<Record<Job, string>>> = {
  backup: betterBackup,
  archive: '+command|info +client|setname',
  'whole restore': betterBackup,
  'restore of keys': betterBackup,
};

/** `lot`, from 0 to 1, chooses the missing right. */
export function rightsFor(kind: Rights['kind'], jobs: readonly Job[], isCluster: boolean, lot: number): Rights {
  if (kind === 'all' || jobs.length === 0) return { kind: 'all', rules: ['+@all', '~*', '&*'] };
  const lines = jobs.flatMap((job) => [required[job], (kind !== 'least' && recommended[job]) || []].flat());
  if (isCluster) lines.push('+cluster|slots +cluster|nodes');
  const all = [...new Set(lines.join(' ').split(' '))];
  // `+function` includes its subcommands.
  const rules = all.filter((rule) => !rule.includes('|') || !all.includes(rule.replace(/\|.*/, '')));
  if (kind !== 'one missing') return { kind, rules };
  const commands = rules.filter((rule) => rule.startsWith('+') && rule !== '+set');
  const missing = commands[Math.floor(lot * commands.length)] as string;
  return { kind, rules: rules.filter((rule) => rule !== missing), missing };
}
