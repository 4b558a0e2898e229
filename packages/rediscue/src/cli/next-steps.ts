import { isRediscueError } from '../common/errors.ts';
import { quoted } from '../common/quoted.ts';
import { clean } from '../common/text/layout.ts';
import { withoutPassword } from '../diagnose/report/run-command.ts';
import { parseTarget } from '../redis/target/index.ts';
import type { Outcome, World } from './command.ts';

/** A command to paste begins a line or follows a colon, and ends the line. A full stop makes it a sentence. */
const nextStep = /(?<=^ *|: +)rediscue .*[^.\n]$/gm;

/** How each command is given its Redis; the first row that matches counts. `journal`: the run knows it. */
const ways: readonly (readonly [RegExp, '--target' | '--to' | 'argument' | 'journal' | null])[] = [
  [/^(undo|run resume)( |$)/, 'journal'],
  [/^(run (stop|confirm|lint|rehearse|fix|--plan)|config confirm)( |$)/, null],
  [/^(run|config|acl)( |$)/, '--target'],
  [/^backup restore (?!.*--dir )/, '--to'],
  [/^(diagnose|keys|backup create)( -\S+)*$/, 'argument'],
];

const passwordNote = "Set REDIS_PASSWORD first: commands are printed without the URL's password.";

/** Adds the target that a person typed to each next step in `text`, so that it is about the same Redis. */
export function withTarget(text: string, typed: string, environment: World['environment']): string {
  const { name, lacksPassword } = printableTarget(typed);
  let needsLogin = false;
  const complete = text.replace(nextStep, (line) => {
    const way = ways.find(([command]) => command.test(line.slice('rediscue '.length)))?.[1] ?? null;
    if (way === null) return line;
    needsLogin = true;
    if (way === 'journal' || / --(target|to) /.test(line)) return line;
    if (way !== 'argument') return `${line} ${way} ${name}`;
    // `diagnose` has no use for a name with a hidden password: it checks all targets of the project anyway.
    return typed.includes('***') && line.startsWith('rediscue diagnose') ? line : `${line} ${name}`;
  });
  if (!needsLogin || !lacksPassword || environment.REDIS_PASSWORD || environment.REDISCLI_AUTH) return complete;
  return complete.endsWith('\n') ? `${complete}${passwordNote}\n` : `${complete}\n${passwordNote}`;
}

/** Adds `flags` to each next step in `text` whose command takes them, unless it has `--context`. */
export const withFlags = (text: string, flags: string, takesThem: (words: string) => boolean): string =>
  text.replace(nextStep, (line) =>
    takesThem(line.slice('rediscue '.length)) && !line.includes(' --context ') ? `${line} ${flags}` : line,
  );

function printableTarget(typed: string): { name: string; lacksPassword: boolean } {
  if (typed.includes('***') || !/@|password/i.test(typed) || !typed.includes('://'))
    return { name: quoted(clean(typed)), lacksPassword: false };
  const { fact, credentials } = parseTarget(typed, { kind: 'argument', name: null, place: null });
  return { name: quoted(clean(withoutPassword(fact.name))), lacksPassword: credentials.password !== null };
}

/** Runs a command that was given `--target`. What it offers as the next step gets the same target. */
export async function keepingTarget(
  { target, json }: { target: string; json: boolean },
  world: World,
  run: (world: World) => Promise<Outcome>,
): Promise<Outcome> {
  const complete = (text: string) => withTarget(text, target, world.environment);
  const own: World = {
    ...world,
    print: (text) => world.print(json ? text : complete(text)),
    ask: (question, options) => world.ask(complete(question), options),
  };
  const outcome = await keepingTargetInHint(target, world.environment, () => run(own));
  return json ? outcome : { ...outcome, stdout: complete(outcome.stdout) };
}

/** The same for the next step in the hint of an error. */
export async function keepingTargetInHint<Result>(
  target: string | undefined,
  environment: World['environment'],
  work: () => Promise<Result>,
): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (target === undefined) throw error;
    // These are about the target itself, so their next step must not repeat it.
    if (!isRediscueError(error) || error.hint === null || /^(cli|config|diagnose|target)\//.test(error.code))
      throw error;
    throw Object.assign(error, { hint: withTarget(error.hint, target, environment) });
  }
}
