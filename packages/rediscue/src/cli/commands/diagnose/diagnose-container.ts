import type { Questions } from '../../../common/command/consent.ts';
import type { Context } from '../../../common/command/context.ts';
import { errors } from '../../../common/errors/errors.ts';
import { loadConfig } from '../../../config/load.ts';
import { diagnoseContainer } from '../../../diagnose/app-in-container.ts';
import type { Report } from '../../../diagnose/report/contract.ts';
import { needsNoCopy } from '../../../diagnose/report/text/container.ts';
import type { DiagnoseRequest } from '../../../diagnose/request.ts';
import { containerErrors } from '../../../diagnose/sources/watched-app/container/errors.ts';
import {
  type ContainerApp,
  type ContainerChoice,
  findContainerApp,
  folderOfContainer,
  whyNoCopy,
} from '../../../diagnose/targets/of-container.ts';
import type { AppContainersFact } from '../../../facts/apps/app-containers.ts';
import { requestOf } from '../../../run/diagnose/request.ts';
import {
  type AppControls,
  type Checked,
  type CheckOptions,
  checkTargets,
  checkWatched,
  type Diagnosis,
  diagnosisOf,
} from './diagnose-project.ts';

/** A copy of a container that can be started and watched. */
export interface ContainerCopy {
  name: string;
  command: readonly string[];
  hasOwnNetwork: boolean;
}

/** The question offers a copy, if the report from the container's log and variables doesn't give the answer. */
export interface ContainerOptions extends CheckOptions, Questions<{ copy: ContainerCopy; report: Report }> {
  choice: ContainerChoice;
  /** Starts a copy without asking. */
  copy: boolean;
  /** Called before the check. Null: a compose command starts no app or several, so the whole project is checked. */
  onFound?(app: AppContainersFact | null): void;
  /** Called before the copy starts. */
  onStart(copy: ContainerCopy): AppControls;
}

export interface ContainerDiagnosis extends Diagnosis {
  app: AppContainersFact | null;
  /** The folder of the container's project, if it was found to be another one than the current folder. */
  foundIn: string | null;
}

/** `rediscue diagnose --service` and `--container` */
export async function diagnoseInContainer(options: ContainerOptions, context: Context): Promise<ContainerDiagnosis> {
  const foundIn = await otherFolder(options, context);
  const request = await requestOf({ ...options, project: foundIn ?? options.project }, context);
  const app = await findContainerApp(options.choice, request, context.signal);
  if (app === null && options.copy) throw errors.copyWithoutContainer({});
  options.onFound?.(app?.fact ?? null);
  const checked = await (app
    ? checkContainer(app, request, options, context)
    : checkTargets(request, options, context));
  return { ...(await diagnosisOf(checked, request, options, context)), app: app?.fact ?? null, foundIn };
}

async function otherFolder({ project, choice }: ContainerOptions, context: Context): Promise<string | null> {
  if (project !== undefined || !('container' in choice) || context.isUnattended) return null;
  // A rediscue.yaml here may say what is production, so its folder stays the project.
  return (await loadConfig(context.folder)) === null ? folderOfContainer(choice.container, context) : null;
}

async function checkContainer(
  app: ContainerApp,
  request: DiagnoseRequest,
  options: ContainerOptions,
  { isUnattended, signal }: Context,
): Promise<Checked> {
  const { found } = app;
  if (options.copy && isUnattended) throw errors.appNotTyped({});
  if (found === null || isUnattended) return diagnoseContainer(app, request, signal);
  const { entry, hasOwnNetwork } = found.container;
  const copy = { name: entry.name, command: entry.command, hasOwnNetwork };
  const refusal = whyNoCopy(app, request);
  if (options.copy && refusal !== null) throw containerErrors.production({ name: copy.name, why: refusal });
  if (!options.copy) {
    const mayCopy = refusal === null;
    const first = await diagnoseContainer({ ...app, fact: { ...app.fact, mayCopy } }, request, signal);
    const { report } = first;
    if (!mayCopy || signal.aborted || needsNoCopy(report) || !(await options.ask?.({ copy, report }))) return first;
  }
  const { diagnoseCopy } = await import('../../../diagnose/watched-copy.ts');
  return checkWatched(options.onStart(copy), (run) => diagnoseCopy({ ...app, found }, request, run, signal));
}
