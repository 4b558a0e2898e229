import { jsonText } from '../../common/json-text.ts';
import { clean, wrap } from '../../common/text/layout.ts';
import { listRunbooks } from '../../run/commands/list.ts';
import type { Listed } from '../../run/file-fix.ts';
import type { Outcome, World } from '../command.ts';

export async function runList(
  { target, json }: { target?: string | undefined; json: boolean },
  world: World,
): Promise<Outcome> {
  const { document, mainProblems, fitting, others, needRoot, hasSeriousProblem } = await listRunbooks(
    { target },
    world,
  );
  if (json) return { status: 0, stdout: jsonText(document) };
  const width = Math.max(...(fitting.length > 0 ? fitting : others).map(({ name }) => name.length));
  const line = (start: string) => (runbook: Listed) => {
    const name = `  ${start}${runbook.name.padEnd(width)}  `;
    const isRoots = needRoot.includes(runbook.name);
    const what = `${runbook.what}${isRoots ? ' (as root)' : ''}`;
    // The target is added at the end of a command, which then needs a line of its own.
    if (start !== '' && target !== undefined)
      return [...wrap(`${what}:`, world.stdout.width - 2, '  '), `  ${name.trimEnd()}`];
    return wrap(what, world.stdout.width - name.length, ' '.repeat(name.length), name);
  };
  const first = [...fitting, ...others].find(({ parameters }) =>
    Object.values(parameters).every(({ isRequired = false }) => !isRequired),
  );
  const plan = `See a plan first: rediscue run ${first?.name} --dry-run`;
  if (fitting.length === 0) {
    const title = hasSeriousProblem
      ? 'No runbook fits the present problem. See what is wrong: rediscue diagnose'
      : 'Runbooks:';
    return { status: 0, stdout: `${[title, '', ...others.flatMap(line('')), '', plan].join('\n')}\n` };
  }
  const { width: columns } = world.stdout;
  const more = document.problems.length - mainProblems.length;
  const text = [
    ...mainProblems.flatMap((summary) => wrap(clean(summary), columns)),
    ...(more > 0 ? [`And ${more} more: rediscue diagnose`] : []),
    '',
    'This can help:',
    '',
    ...fitting.flatMap(line('rediscue run ')),
    '',
    ...wrap(`Others: ${others.map(({ name }) => name).join(', ')}`, columns - 2, '  ', ''),
    '',
    plan,
  ];
  return { status: 0, stdout: `${text.join('\n')}\n` };
}
