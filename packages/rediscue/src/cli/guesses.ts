import { isRediscueError } from '../common/errors/errors.ts';
import { printable } from '../common/text/printable.ts';
import { quoted } from '../common/text/quoted.ts';

/** Errors that say that a word wasn't understood. A target that has such a name causes none of them. */
const notUnderstood = new Set([
  ...['cli/unknown-command', 'cli/unknown-option', 'cli/unexpected-argument'],
  ...['pause/unknown-target', 'run/unknown-runbook', 'watch/no-data'],
]);

const meant = (line: string): string => `Did you mean rediscue ${line}?`;

/** What people type, and the hint for it. `$1` and `$2` are their own words. The first row that matches counts. */
const guesses: readonly (readonly [typed: RegExp, hint: string])[] = [
  [/^(?:alerts )?(?:ack|acknowledge) ([\da-f]{8})$/, meant('incidents ack $1')],
  [/^alerts (?:ack|acknowledge)\b/, meant('incidents ack')],
  [/^(?:alerts|incidents) (?:show )?([\da-f]{8}|latest)\b(.*)/, meant('incidents report $1$2')],
  [/^(alerts|incidents) (?:list|ls|show)(| -.*)$/, meant('$1$2')],
  [/^pause ((?:[^-\s]\S* )?)(\d+[smhd])(| -.*)$/, meant('pause $1--for $2$3')],
  [/^resume ([a-z][a-z-]*-\d+)\b/, meant('run resume $1')],
  [/^resume\b/, 'To end a pause: rediscue pause end\nTo continue an interrupted run: rediscue run resume'],
  [/^run (undo|history)\b(.*)/, meant('$1$2')],
  [
    /^(?:backup (?!restore)|archive )(?:.* )?--to\b|^(?:backup|drill restore|keys|run rehearse) (?:.* )?--from\b/,
    'Name the folder or bucket of the backups with --store.',
  ],
  [
    /^watch (?:.* )?(?:-d|--detach|--daemon|--background)(?: |$)/,
    'To keep it running in the background, make it a service: rediscue watch unit',
  ],
  [
    /^watch stop\b/,
    'Press Ctrl-C where `rediscue watch` runs, or stop its service. To stop only its alerts: rediscue pause',
  ],
  [
    /^backup restore (?:.* )?--target\b/,
    'Use --to for the Redis that gets the data, and an ID for the backup. To see the IDs: rediscue backup list',
  ],
  [
    /^(?:backup verify|drill restore) (?:.* )?--target\b/,
    'It uses a temporary server. Choose the backup by its ID. To see the IDs of each Redis: rediscue backup list',
  ],
  [
    /^backup (?:list|prune) (?:.* )?--target\b/,
    'It covers the backups of each Redis in the store. Leave out --target.',
  ],
  [/^alerts (?:.* )?--target\b/, 'It shows all targets. For only one, use the same --target with: rediscue status'],
  [/^(?:up|down|exec|connect) (?:.* )?--target\b/, 'This command is only for the local stack, which has no name.'],
  [/^drill --target\b/, 'Name the drill first: failover, rotation or zone.'],
  [
    /^ssh (?:(?!-- )\S+ )*-[A-Za-gi-pr-xz]/,
    'Write a user and a port as in ssh://admin@db1:2222. Keys, jump hosts and other options belong in ~/.ssh/config. ' +
      'The arguments for the far side come after `--`.',
  ],
  [/^ssh [^-]\S* (?!--(?: |$))/, 'Put `--` before the command for the far side, as in: rediscue ssh db1 -- diagnose'],
  [/^watch start\b/, meant('watch')],
  [/^watch status\b/, meant('alerts')],
  [/^watch (?:login|ui|dashboard)\b/, meant('watch open')],
  [/^config (?:get|show) ([a-z][\w-]*)/, meant('cli --admin CONFIG GET $1')],
  [/^config (?:get|show|list)\b/, meant("cli --admin CONFIG GET '*'")],
  [/^acl (?:list|ls|users)\b/, meant('cli --admin ACL LIST')],
];

/** Gives the error of a call that people often guess a hint with the right command. Its code stays. */
export function withHintForGuess(thrown: unknown, argv: readonly string[]): unknown {
  if (!isRediscueError(thrown) || !notUnderstood.has(thrown.code)) return thrown;
  const line = argv.map((word) => quoted(printable(word))).join(' ');
  for (const [typed, hint] of guesses) {
    const [words] = typed.exec(line) ?? [];
    if (words === undefined) continue;
    // The value of an unknown option may be a secret, so it isn't repeated.
    if (thrown.code === 'cli/unknown-option' && hint.includes('$')) continue;
    return Object.assign(thrown, { hint: words.replace(typed, hint) });
  }
  return thrown;
}
