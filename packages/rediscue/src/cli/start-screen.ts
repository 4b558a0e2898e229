import { wrap } from '../common/text/layout.ts';
import type { Terminal } from './command.ts';

/** Every command, by what a person wants to do. */
export const commandsByPurpose = {
  'Find a problem': ['diagnose', 'top', 'audit', 'keys', 'explain'],
  'Run Redis here': ['up', 'status', 'exec', 'cli', 'logs', 'connect', 'failover', 'down'],
  'Fix an emergency': ['run'],
  'Change Redis': ['config', 'acl'],
  'Keep your data': ['backup', 'archive', 'drill'],
  'Monitor Redis': ['watch', 'alerts', 'incidents', 'silence', 'pause', 'resume'],
  'Prove it works': ['verify'],
  'Set up': ['init', 'render', 'mcp', 'completion'],
} as const;

/** `rediscue` alone: where to start, on one screen. */
export function startScreen({ width }: Pick<Terminal, 'width'>): string {
  const left = 20;
  return [
    ...wrap("Finds out why your app can't use Redis or Valkey, and how to fix it.", width),
    '',
    'Start in your project folder:',
    '',
    '  rediscue diagnose   find out what is wrong, and how to fix it',
    '  rediscue explain    say what an error message or a log means',
    '  rediscue up         start a local Redis',
    '',
    'All commands:',
    '',
    ...Object.entries(commandsByPurpose).flatMap(([purpose, names]) =>
      wrap(names.join(', '), width - left - 2, ' '.repeat(left + 2), `  ${purpose.padEnd(left)}`),
    ),
    '',
    '  rediscue help             what each command does',
    '  rediscue COMMAND --help   its options, with examples',
    '',
  ].join('\n');
}
