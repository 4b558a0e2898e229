import { runsOnce } from '../../../../common/one-off.ts';
import type { ProgramView, ProjectView } from '../define.ts';
import { isUpOf } from './reload-app.ts';
import { type Action, composeCall, composeUp, type Step } from './steps.ts';

const isJob = (condition: string | null): boolean => condition === 'service_completed_successfully';

/** The job that Compose still waits for before it starts this app. */
export const runningJobOf = ({ dependsOn, group }: ProgramView, all: readonly ProgramView[]): ProgramView | undefined =>
  all.find(
    (each) =>
      each.isRunning && each.group === group && dependsOn.some((one) => one.name === each.name && isJob(one.condition)),
  );

/**
 * Starts what an app depends on, and not the app's old container, which may have old settings. So may the others that
 * have never run, and a job that hasn't finished. In one command with the app, Compose still keeps their order.
 */
function startDependencies(app: ProgramView, all: readonly ProgramView[], engine: string | undefined): Step[] {
  const seen = new Set([app]);
  const [first, waiting]: [Step[], Step[]] = [[], []];
  function visit(program: ProgramView): void {
    const running = runningJobOf(program, all);
    if (running) first.push({ do: 'run', argv: [...composeCall(running, engine), 'wait', running.name] });
    for (const { name, condition } of program.dependsOn) {
      const needed = all.find((each) => each.name === name && each.group === program.group);
      if (needed === undefined || needed.isRunning || seen.has(needed)) continue;
      seen.add(needed);
      const isOnce = isJob(condition) || runsOnce(needed, all);
      if (needed.isNeverStarted || needed.createdIn === undefined || (isJob(condition) && needed.isUnfinished)) {
        waiting.push(composeUp(needed, engine, '--no-deps'));
        visit(needed);
      } else if (!isOnce && !needed.activeContainers) {
        visit(needed);
        // Compose would run its finished jobs again.
        first.push(composeUp(needed, engine, '--no-recreate', ...(needed.dependsOn.length > 0 ? ['--no-deps'] : [])));
      }
    }
  }
  visit(app);
  return [...first, ...waiting];
}

/**
 * `compose up APP` also replaces each dependency whose definition has changed. Redis would lose its unsaved keys, or
 * get a password that the app doesn't have. So the app is replaced alone, after starting what it needs.
 */
export function sparingRedis(action: Action, { programs, look }: ProjectView): Action {
  const apps = programs.filter(({ format, kind }) => format === 'compose' && kind !== 'redis' && kind !== 'sentinel');
  const lacksDependency = ({ dependsOn, group }: ProgramView): boolean =>
    dependsOn.some(({ name, condition }) => {
      const needed = programs.find((each) => each.name === name && each.group === group);
      if (needed === undefined || action.steps.some((step) => isUpOf(step, needed))) return false;
      // A job that has finished, such as a migration, isn't run again.
      return isJob(condition) ? needed.createdIn === undefined : !needed.activeContainers;
    });
  function startFor(app: ProgramView, engine: string | undefined): Step[] {
    const others = programs.filter((each) => !action.steps.some((step) => isUpOf(step, each)));
    if (app.createdIn !== undefined && !app.activeContainers) return startDependencies(app, others, engine);
    return lacksDependency(app) ? [composeUp(app, engine, '--no-recreate')] : [];
  }
  const steps = action.steps.flatMap((step): Step[] => {
    if (step.do !== 'run' || step.argv.includes('--no-recreate')) return [step];
    const { argv } = step;
    const [engine] = argv;
    const named = apps.filter((each) => isUpOf(step, each));
    const call = argv.slice(0, argv.indexOf('up')).join(' ');
    const app = named.find((each) => composeCall(each, engine).join(' ') === call) ?? named[0];
    if (app === undefined) return [step];
    const alone = argv.includes('--no-deps') ? argv : argv.toSpliced(argv.indexOf('-d') + 1, 0, '--no-deps');
    return [...(look === 'live' ? startFor(app, engine) : []), { ...step, argv: alone }];
  });
  return { ...action, steps };
}
