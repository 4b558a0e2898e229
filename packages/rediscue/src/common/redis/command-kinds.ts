/** Commands that applications don't send. Versions before 7.0 only log the first word. */
const questions = new Set([
  ...[
    'acl|dryrun',
    'acl|getuser',
    'acl|list',
    'acl|log',
    'acl|users',
    'acl|whoami',
    'client|info',
    'client|list',
    'config|get',
    'eval_ro',
    'function|stats',
    'latency|latest',
    'memory|stats',
    'memory|usage',
    'module|list',
  ],
  ...['slowlog|get', 'slowlog|len', 'commandlog|get', 'acl', 'config', 'latency', 'memory', 'module', 'slowlog'],
]);

/** Whether a command is one that we ask servers with, and applications hardly use. */
export const isOwnQuestion = (name: string): boolean => questions.has(name);

/** `client|list` as people write it. */
export const commandName = (name: string): string => name.replace('|', ' ').toUpperCase();

export const isScript = (command: string): boolean => /^(?:EVAL|EVALSHA|FCALL)(?:_RO)?$/.test(command);

const upkeep = new Set(
  (
    'info client client|setname client|setinfo auth hello reset role replconf psync monitor command command|info ' +
    'hotkeys|get hotkeys|start hotkeys|stop hotkeys|reset cluster cluster|info cluster|nodes cluster|slot-stats ping'
  ).split(' '),
);

/** Servers, Sentinels and monitoring send these all the time. */
export function isUpkeep(command: string): boolean {
  const name = command.toLowerCase().replace(' ', '|');
  return upkeep.has(name) || (isOwnQuestion(name) && name !== 'eval_ro');
}

/** Clients and monitoring try these, and work without them. */
export const isRoutine = (command: string): boolean =>
  isUpkeep(command) || /^(?:CLIENT|CLUSTER|COMMAND|CONFIG|ACL|LATENCY|PUBSUB|READONLY|SCRIPT KILL)\b/.test(command);
