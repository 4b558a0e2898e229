import { imitations, type ManagedName } from '../../../../testbed/managed/index.ts';

export const columns: Readonly<Record<ManagedName, string>> = {
  ...(Object.fromEntries(Object.entries(imitations).map(([name, { title }]) => [name, title])) as Record<
    keyof typeof imitations,
    string
  >),
  kvrocks: 'Kvrocks',
  twemproxy: 'twemproxy',
};

/** A command that the server lacks. The error has to name it. */
type Lack = 'ACL' | 'COMMAND' | 'CONFIG' | 'INFO' | 'SCAN' | 'replication';

export interface Row {
  /** As the manual shows it. */
  title: string;
  /** `URL` stands for the server's. */
  command: string;
  /** What it prints if it works. */
  says: RegExp;
  /** Where it is refused. Everywhere else it has to work. */
  refused: Partial<Record<ManagedName, Lack>>;
  /** It needs the backup of an earlier row, and isn't run where that was refused. */
  needsBackup?: true;
}

/** How a refusal names what is missing. */
export const reasons: Readonly<Record<Lack, RegExp>> = {
  ACL: /\bACL\b|\busers\b/,
  COMMAND: /\bCOMMAND\b/,
  CONFIG: /\bCONFIG\b|slowlog-max-len|\bsettings\b/,
  INFO: /\bINFO\b/,
  SCAN: /\bSCAN\b/,
  replication: /refuses replication/,
};

const each = (lack: Lack, ...names: ManagedName[]): Row['refused'] =>
  Object.fromEntries(names.map((name) => [name, lack]));
const behindProxy = each('INFO', 'twemproxy');

/** In the order in which they run, on one server with seven keys. */
export const rows: readonly Row[] = [
  { title: 'diagnose', command: 'diagnose --budget 60s', says: /✔ Redis is working/, refused: {} },
  { title: 'watch', command: 'watch --once', says: /Redis is working/, refused: {} },
  {
    title: 'top',
    command: 'top --once --window 500ms',
    says: /^Traffic of/,
    refused: each('INFO', 'serverless', 'twemproxy'),
  },
  { title: 'keys', command: 'keys', says: /^7 keys(, [1-9]| of unknown size)/, refused: behindProxy },
  { title: 'backup create', command: 'backup create', says: /\b7 keys/, refused: each('SCAN', 'twemproxy') },
  {
    title: 'backup verify',
    command: 'backup verify latest',
    says: /7 keys .* All data matches/,
    refused: each('SCAN', 'twemproxy'),
    needsBackup: true,
  },
  { title: 'keys expire', command: 'keys expire list --in 1d --yes', says: /1 key now expires/, refused: behindProxy },
  { title: 'keys delete', command: 'keys delete text:* --yes', says: /Deleted 2 keys/, refused: behindProxy },
  {
    title: 'backup restore',
    command: 'backup restore latest --to URL --yes',
    says: /Restored 7 keys.*The old data is in backup/s,
    refused: each('SCAN', 'twemproxy'),
    needsBackup: true,
  },
  {
    title: 'verify',
    command: 'verify --category foundation',
    says: /Redis works for your app/,
    refused: behindProxy,
  },
  {
    title: 'config',
    command: 'config apply slowlog-max-len=200 --yes',
    says: /slowlog-max-len is 200 now/,
    refused: {
      ...each('CONFIG', 'elasticache', 'serverless', 'memorydb', 'azure', 'upstash', 'memorystore'),
      ...behindProxy,
    },
  },
  {
    title: 'acl',
    command: 'acl plan default -keys --observe 1s',
    says: /New .* -keys/,
    refused: {
      ...each('ACL', 'elasticache', 'serverless', 'memorydb', 'azure', 'redis-cloud', 'kvrocks'),
      ...each('COMMAND', 'memorystore'),
      ...behindProxy,
    },
  },
  {
    title: 'run delete-keys',
    command: 'run delete-keys set --yes',
    says: /1 key deleted/,
    refused: behindProxy,
  },
  {
    title: 'archive',
    command: 'archive',
    says: /^$/,
    refused: each('replication', ...(Object.keys(columns) as ManagedName[])),
  },
];
