import type { ProgramView, ProjectView } from '../define.ts';
import { isUpOf } from './reload-app.ts';
import { type Action, composeCall, composeUp, type Step } from './steps.ts';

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
      return condition === 'service_completed_successfully' ? needed.createdIn === undefined : !needed.activeContainers;
    });
  const steps = action.steps.flatMap((step): Step[] => {
    if (step.do !== 'run' || step.argv.includes('--no-recreate')) return [step];
    const { argv } = step;
    const [engine] = argv;
    const named = apps.filter((each) => isUpOf(step, each));
    const call = argv.slice(0, argv.indexOf('up')).join(' ');
    const app = named.find((each) => composeCall(each, engine).join(' ') === call) ?? named[0];
    if (app === undefined) return [step];
    const alone = argv.includes('--no-deps') ? argv : argv.toSpliced(argv.indexOf('-d') + 1, 0, '--no-deps');
    const start = look === 'live' && lacksDependency(app) ? [composeUp(app, engine, '--no-recreate')] : [];
    return [...start, { ...step, argv: alone }];
  });
  return { ...action, steps };
}
