import { isRediscueError } from '../common/errors.ts';
import { projectOf } from '../common/project-folder.ts';
import { quoted } from '../common/quoted.ts';
import { clean } from '../common/text/layout.ts';
import { type Outcome, optionsOf, type World } from './command.ts';

/** The first words of a command to paste: it begins a line, or follows a colon or a label. */
const nextStep = /(?<=^ *|: +|\S {2,})rediscue ([a-z]+)(?: ([a-z][a-z-]*))?(?![\w-]|.*--project )/gm;

/**
 * Runs a command as if it was started in another folder. The next steps that it prints get the same `--project`:
 * without it, they would change the Redis of the current folder. Throws `diagnose/no-project`.
 */
export async function inProject(
  { project, json }: { project: string; json: boolean },
  world: World,
  run: (world: World) => Promise<Outcome>,
): Promise<Outcome> {
  const folder = await projectOf(project, world);
  const names = (await world.commands()).flatMap((each) => (each.isGroup || optionsOf(each).project ? each.name : []));
  const flag = `--project ${quoted(clean(project))}`;
  const complete = (text: string) =>
    text.replace(nextStep, (words, first: string, second: string | undefined) => {
      if (!names.includes(first)) return words;
      const isName = second === undefined || names.includes(`${first} ${second}`);
      return isName ? `${words} ${flag}` : `rediscue ${first} ${flag} ${second}`;
    });
  try {
    const outcome = await run({ ...world, folder, print: (text) => world.print(json ? text : complete(text)) });
    return json ? outcome : { ...outcome, stdout: complete(outcome.stdout) };
  } catch (error) {
    throw isRediscueError(error) && error.hint !== null ? Object.assign(error, { hint: complete(error.hint) }) : error;
  }
}
