import { places } from '../declared/places.ts';
import type { ProgramView, ProjectView } from '../define.ts';
import { type Action, composeUp, type Step } from './steps.ts';

/** What `compose up` needs to notice a change of this file. By itself, it only compares the service's definition. */
function optionsFor(app: ProgramView, file: string): string[] {
  const mayBeInterpolated = /(^|\/)\.env\b/.test(file) && app.variables.some(({ name }) => /redis|valkey/i.test(name));
  const defining = [...(app.compose?.files ?? []), app.place.file, ...app.variables.map(({ place }) => place.file)];
  if (mayBeInterpolated || defining.includes(file)) return [];
  const isMounted = app.mounts.some(
    ({ kind, source }) => kind === 'bind' && (source === '.' || `${file}/`.startsWith(`${source}/`)),
  );
  if (isMounted) return ['--force-recreate'];
  return app.isBuilt ? ['--build'] : [];
}

/** Gives a compose service these changed files. Its Redis stays as it is. */
export const reloadApp = (app: ProgramView, files: readonly string[]): Step =>
  composeUp(app, app.createdIn, '--no-deps', ...new Set(files.flatMap((file) => optionsFor(app, file))));

export const isUpOf = (step: Step, { name }: ProgramView): boolean =>
  step.do === 'run' && step.argv[1] === 'compose' && step.argv.includes('up') && step.argv.at(-1) === name;

/** A fix that edits the settings or the code inside an app's container ends with the command that loads them. */
export function reloadingApps(action: Action, { programs, targets }: ProjectView): Action {
  const edited = action.steps.flatMap((step) => (step.do === 'edit' ? step.place.file : []));
  if (edited.length === 0) return action;
  const filesOf = (app: ProgramView): string[] =>
    targets
      .filter(({ consumers }) => consumers.some(({ program }) => program === app.subject))
      .flatMap((target) => places(target).map(({ file }) => file))
      .filter((file) => edited.includes(file) && optionsFor(app, file).length > 0);
  // A job that has finished, such as a migration, isn't run again.
  const apps = programs.filter((app) => (app.activeContainers ?? 0) > 0 && filesOf(app).length > 0);
  const others = action.steps.filter((step) => !apps.some((app) => isUpOf(step, app)));
  return { ...action, steps: [...others, ...apps.map((app) => reloadApp(app, filesOf(app)))] };
}
