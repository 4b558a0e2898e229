import { wrap } from '../common/text/layout.ts';
import type { Terminal } from './command.ts';

/** The commands that most people need. */
export const mainCommands = {
  diagnose: 'find out what is wrong, and how to fix it',
  explain: 'say what an error message or a log means',
  top: 'see which commands, keys and clients keep Redis busy',
  watch: 'monitor Redis, and get alerts that name the cause',
  run: 'fix an emergency, step by step',
  undo: 'undo the last change',
  backup: 'back up, verify and restore your data',
  up: 'start a local Redis',
} as const;

/** All other commands, by what a person wants to do. */
export const commandsByPurpose = {
  'Look closer': ['status', 'keys', 'logs', 'cli', 'audit', 'ssh'],
  'Handle alerts': ['alerts', 'incidents', 'pause', 'silence'],
  'Change Redis': ['config', 'acl', 'failover', 'history'],
  'Be prepared': ['archive', 'drill', 'verify'],
  'Use local Redis': ['exec', 'connect', 'down'],
  'Set up': ['init', 'render', 'mcp', 'completion'],
} as const;

/** `rediscue` alone, and `rediscue --help`: where to start, on one screen. It loads no command. */
export function startScreen({ width }: Pick<Terminal, 'width'>): string {
  const left = 20;
  const row = (name: string, text: string) =>
    wrap(text, Math.max(20, width - left - 2), ' '.repeat(left + 2), `  ${name.padEnd(left)}`);
  return [
    ...wrap("Finds out why your app can't use Redis or Valkey, and how to fix it.", width),
    '',
    'Start in your project folder: rediscue diagnose',
    ...Object.entries(mainCommands).flatMap(([name, what]) => row(name, what)),
    '',
    'More commands:',
    ...Object.entries(commandsByPurpose).flatMap(([purpose, names]) => row(purpose, names.join(', '))),
    '',
    'What each command does: rediscue help',
    'Its options, with examples: rediscue COMMAND --help',
    '',
  ].join('\n');
}
