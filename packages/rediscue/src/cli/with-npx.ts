import type { Terminal, World } from './command.ts';

/** A command to paste begins a line, or follows a colon or a label. */
const nextStep = /(?<=(?:^ *|: +|\S {2,})(?:\p{Cc}\[[\d;]+m)*)rediscue(?= [a-z-])/gmu;

/** These print files, which run somewhere else. */
const printsFile = /^(?:render|completion|watch unit)(?: |$)/;

/**
 * Someone who types `npx rediscue` has no `rediscue` on the PATH, so the commands that they are offered begin with
 * `npx` too. Only on a terminal: programs get the same output however it is started.
 */
export function withNpx(
  argv: readonly string[],
  environment: World['environment'],
  { isTerminal }: Pick<Terminal, 'isTerminal'>,
): (text: string) => string {
  const isNpx =
    environment.npm_lifecycle_event === 'npx' && /^\W?rediscue\b/.test(environment.npm_lifecycle_script ?? '');
  const isForPerson = isTerminal && !argv.includes('--json') && !printsFile.test(argv.join(' '));
  return isNpx && isForPerson ? (text) => text.replace(nextStep, 'npx rediscue') : (text) => text;
}
