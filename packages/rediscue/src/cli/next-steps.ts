import { isRediscueError } from '../common/errors.ts';
import { quoted } from '../common/quoted.ts';
import { clean } from '../common/text/layout.ts';
import { withoutPassword } from '../diagnose/report/run-command.ts';
import { parseTarget } from '../redis/target/index.ts';
import { commandFor, nextStep, wayOf } from '../run/next-steps.ts';
import type { Outcome, World } from './command.ts';

const passwordNote = "Set REDIS_PASSWORD first: commands are printed without the URL's password.";

/** Adds the target that a person typed to each next step in `text`, so that it is about the same Redis. */
export function withTarget(text: string, typed: string, environment: World['environment']): string {
  const { name, lacksPassword } = printableTarget(typed);
  let needsLogin = false;
  const complete = text.replace(nextStep, (line) => {
    needsLogin ||= wayOf(line) !== null;
    return commandFor(line, name);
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
