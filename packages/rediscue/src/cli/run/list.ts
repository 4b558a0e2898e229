import { isRediscueError } from '../../common/errors.ts';
import { clean, wrap } from '../../common/text/layout.ts';
import { isSentinel } from '../../diagnose/causes/live/reach.ts';
import type { TargetView } from '../../diagnose/causes/view.ts';
import { runbooksDocument } from '../../run/commands/list.ts';
import { causesFor, type Surroundings, survey } from '../../run/commands/survey.ts';
import type { RunbooksDocument } from '../../run/contract.ts';
import { type Listed, withFileFix } from '../../run/file-fix.ts';
import type { Runbook } from '../../run/runbook.ts';
import type { Outcome, World } from '../command.ts';
import { printed } from './document.ts';

/** All runbooks, those for the present problems first. */
export async function listRunbooks(
  runbooks: readonly Runbook[],
  { target, json }: { target?: string | undefined; json: boolean },
  world: World,
): Promise<Outcome> {
  // The list is there without a Redis, too.
  const surroundings = await survey(target ?? null, world).catch((error: unknown) => {
    if (target !== undefined || !isRediscueError(error) || error.code !== 'diagnose/no-target') throw error;
    return { causes: [], all: { targets: [] } };
  });
  const fitting = withFileFix(runbooks).filter((runbook) => causesFor(runbook, surroundings).length > 0);
  if (json) {
    const wrong = { problems: problems(fitting, surroundings), targets: targetsIn(surroundings.all) };
    return { status: 0, stdout: printed(runbooksDocument(runbooks, fitting, wrong)) };
  }
  const others = runbooks.filter((runbook) => !fitting.includes(runbook));
  const width = Math.max(...(fitting.length > 0 ? fitting : others).map(({ name }) => name.length));
  const line = (start: string) => (runbook: Listed) => {
    const name = `  ${start}${runbook.name.padEnd(width)}  `;
    const isRoots = surroundings.causes.some(({ asRoot }) => asRoot.includes(runbook.name));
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
    const isBad = surroundings.causes.some(({ isSerious }) => isSerious);
    const title = isBad ? 'No runbook fits the present problem. See what is wrong: rediscue diagnose' : 'Runbooks:';
    return { status: 0, stdout: `${[title, '', ...others.flatMap(line('')), '', plan].join('\n')}\n` };
  }
  const { width: columns } = world.stdout;
  const text = [
    ...problems(fitting, surroundings).flatMap((summary) => wrap(clean(summary), columns)),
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

/** What is wrong now that runbooks are for, each problem once. */
const problems = (fitting: readonly Listed[], surroundings: Pick<Surroundings, 'causes'>): string[] => [
  ...new Set(fitting.flatMap((runbook) => causesFor(runbook, surroundings).map(({ summary }) => summary))),
];

const targetsIn = ({ targets }: { targets: readonly TargetView[] }): RunbooksDocument['targets'] =>
  targets.map(({ name, endpoints }) => ({
    name,
    servers: endpoints.filter((at) => !isSentinel(at)).map(({ subject }) => subject),
  }));
