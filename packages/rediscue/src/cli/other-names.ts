import { similarWords } from '../common/text/nearest-word.ts';

/** Names that other tools have for our commands. They work like the command itself. */
const aliases: Readonly<Record<string, string>> = { start: 'up', stop: 'down', ps: 'status' };

/** What to type, and the words that people try for it. These words are only understood, and don't work. */
const meanings: readonly [meant: string, ...words: string[]][] = [
  ['up', 'launch', 'serve', 'server', 'create'],
  ['down', 'kill', 'halt', 'quit', 'exit'],
  ['down && rediscue up', 'restart', 'reload', 'reboot'],
  ['down --delete-data', 'destroy', 'remove', 'rm', 'delete', 'uninstall'],
  ['status', 'ls', 'list', 'info', 'state', 'health'],
  ['top', 'monitor', 'hotkeys', 'traffic', 'slowlog', 'profile'],
  ['cli', 'shell', 'sh', 'redis-cli', 'valkey-cli', 'console', 'repl'],
  ['logs', 'tail', 'events', 'journal'],
  ['failover', 'switchover', 'promote'],
  ['diagnose', 'doctor', 'check', 'ping', 'debug', 'test', 'fix'],
  ['audit', 'lint', 'scan', 'validate'],
  ['connect', 'env', 'url', 'client', 'code'],
  ['backup create', 'dump', 'save', 'snapshot', 'export'],
  ['backup restore', 'recover', 'import'],
  [
    'undo',
    'rollback',
    'revert',
    ...['config', 'acl'].flatMap((of) => [`${of} undo`, `${of} rollback`, `${of} revert`]),
  ],
  ['run confirm', 'confirm', 'config confirm'],
  ['history', 'changes', 'runs'],
  ['keys', 'memory', 'bigkeys'],
  ['watch open', 'dashboard', 'open', 'ui', 'web', 'login'],
  ['watch notify', 'notify', 'slack', 'webhook'],
  ['pause', 'mute', 'snooze'],
  ['incidents ack', 'ack', 'acknowledge'],
  ['init', 'configure', 'setup'],
  ['config apply', 'config set', 'set'],
  ['config drift', 'config diff', 'config check', 'config status'],
  ['acl apply', 'user', 'users', 'acl set', 'acl setuser'],
  ['acl plan', 'acl dryrun', 'acl check'],
  ['acl drift', 'acl diff', 'acl status'],
  ['--version', 'version'],
];

/** Everything that may be suggested, after `rediscue`. */
export const suggestions = meanings.map(([meant]) => meant);

const commandOf = new Map(meanings.flatMap(([meant, ...words]) => words.map((word) => [word, meant])));

/** The name of the command that a word calls. */
export const nameOf = (word: string): string => (Object.hasOwn(aliases, word) ? (aliases[word] as string) : word);

export const aliasesOf = (name: string): string[] => Object.keys(aliases).filter((alias) => nameOf(alias) === name);

/** What to type after `rediscue` instead of an unknown command; null if nothing is likely. */
export function meantBy(word: string, names: readonly string[]): string | null {
  const known = commandOf.get(word.toLowerCase());
  if (known !== undefined) return known;
  const [near] = similarWords(word, [...names, ...Object.keys(aliases), ...commandOf.keys()]);
  return near === undefined ? null : (commandOf.get(near) ?? near);
}
