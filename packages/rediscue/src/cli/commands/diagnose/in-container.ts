import { clean, wrap } from '../../../common/text/layout.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { isSerious } from '../../../diagnose/judge/causes/traits.ts';
import type { Report } from '../../../diagnose/report/contract.ts';
import { verdictOf } from '../../../diagnose/report/verdict/index.ts';
import { optionFor } from '../../../facts/apps/app-container-state.ts';
import type { AppContainersFact } from '../../../facts/apps/app-containers.ts';
import type { Terminal, World } from '../../command.ts';
import type { ContainerCall } from './container-choice.ts';
import { type ContainerCopy, diagnoseInContainer } from './diagnose-container.ts';
import type { CheckOptions, Diagnosis } from './diagnose-project.ts';
import type { DiagnoseCall } from './options.ts';
import { appControls } from './watch-app.ts';

/** Checks a container. `call` in the result names it by an option, also if a compose command was typed. */
export async function checkInContainer(
  { choice, project }: ContainerCall,
  typed: DiagnoseCall,
  given: CheckOptions,
  world: World,
): Promise<{ diagnosis: Diagnosis; call: DiagnoseCall; isContainer: boolean }> {
  const { options } = typed;
  const hasCommand = typed.arguments.length > 0;
  const { app, foundIn, ...diagnosis } = await diagnoseInContainer(
    {
      ...given,
      targets: [],
      choice,
      copy: options.copy,
      project: options.project ?? project ?? undefined,
      onFound: (found) => {
        const command = ['rediscue diagnose', ...optionNaming(found)].join(' ');
        if (hasCommand) world.note(`That command isn't run. Checking the containers as they are: ${command}\n`);
      },
      ask: async ({ copy, report }) => !options.quiet && world.ask(copyQuestion(copy, report, world.stderr)),
      onStart: (copy) => {
        const what = copyText(copy, world.stderr);
        if (options.copy) world.note(`Starting a copy of the container ${clean(copy.name)}, which runs:\n${what}\n`);
        if (options.keep) world.note('Press Ctrl-C for the report.\n');
        return appControls(options, world);
      },
    },
    world,
  );
  const [option, name] = optionNaming(app);
  const named = {
    project: options.project ?? foundIn ?? project ?? undefined,
    ...(option && { [option.slice(2)]: name }),
  };
  const call = hasCommand ? { arguments: [], options: { ...options, ...named } } : typed;
  return { diagnosis, call, isContainer: app !== null };
}

/** Such as `--service worker`. */
const optionNaming = (app: AppContainersFact | null): string[] => app?.containers.flatMap(optionFor) ?? [];

const paragraph = (text: string, { width }: Terminal): string => wrap(clean(text), Math.min(width, 100) - 2).join('\n');

function copyText({ command, hasOwnNetwork }: ContainerCopy, terminal: Terminal): string {
  const shared = hasOwnNetwork ? '' : "It shares the original's address, so ports that it opens can be reached. ";
  const warning =
    'This is your real app: it may take real jobs. The copy has the same image, variables and networks, ' +
    `read-only mounts, and no published ports. ${shared}It is removed afterwards.`;
  return `  ${clean(command.map(quoted).join(' '))}\n${paragraph(warning, terminal)}`;
}

function copyQuestion(copy: ContainerCopy, report: Report, terminal: Terminal): string {
  const summary = report.rootCauses.find(isSerious)?.summary ?? "Its log doesn't show whether your app works.";
  return [
    paragraph(`${verdictOf(report).sentence}. ${summary}`, terminal),
    '',
    paragraph(`A copy of the container ${copy.name} can show what the app does. It runs:`, terminal),
    copyText(copy, terminal),
    'Start the copy?',
  ].join('\n');
}
