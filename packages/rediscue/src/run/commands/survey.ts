import type { Context, Progress } from '../../common/command/context.ts';
import { errors, isRediscueError } from '../../common/errors/errors.ts';
import { isOwnMachine } from '../../common/network/own-machine.ts';
import { printable } from '../../common/text/printable.ts';
import { quoted } from '../../common/text/quoted.ts';
import { diagnose } from '../../diagnose/index.ts';
import type { Action } from '../../diagnose/judge/actions/action.ts';
import type { ProjectView } from '../../diagnose/judge/causes/view.ts';
import type { Judgement } from '../../diagnose/judge/index.ts';
import { type SettingsOfServers, withSettings } from '../../diagnose/judge/with-settings.ts';
import { type Verdict, verdictOf } from '../../diagnose/report/verdict/index.ts';
import type { DiagnoseRequest } from '../../diagnose/request.ts';
import type { DeclaredTarget } from '../../diagnose/sources/files/project/index.ts';
import { isPublishedTwin } from '../../diagnose/targets/containers.ts';
import { type ChosenTargets, targetsOf } from '../../diagnose/targets/index.ts';
import { NoTarget } from '../../diagnose/targets/no-target.ts';
import type { Facts } from '../../facts/index.ts';
import { comparable, type Target } from '../../redis/target/index.ts';
import { runErrors } from '../contract/errors.ts';
import { requestOf } from '../diagnose/request.ts';
import type { PresentCause, Runbook } from '../plan/runbook.ts';
import { fileFix, hasFileFix } from '../runbooks/file-fix.ts';

/** What `diagnose` knows of the project now. */
export interface ProjectSurvey {
  /** A command without `--target` would choose from other targets. */
  needsName?: true;
  request: DiagnoseRequest;
  all: ProjectView;
  targets: readonly Target[];
  /** What the files say about them. */
  declared?: readonly DeclaredTarget[] | undefined;
  causes: readonly SeenCause[];
  /** The first line that `diagnose` would print; null without a Redis. */
  verdict(): Verdict | null;
  /** The same causes if servers had other settings. */
  foresee(settings: SettingsOfServers): SeenCause[];
}

interface SeenCause extends PresentCause {
  target: string | null;
  isCritical: boolean;
  /** It hurts the application now, or its data is at risk. */
  isSerious: boolean;
  runbooks: readonly string[];
  /** Runbooks that only help it once a person has edited a file. */
  afterEdit: readonly string[];
  /** Values that its fix gives a runbook, by the name of that. */
  givenTo: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Runbooks of its fixes that need root. */
  asRoot: readonly string[];
  /** Runbooks of its fixes that can lose data. */
  losing: readonly string[];
  /** The command of a fix that only starts a container. */
  start?: string | undefined;
}

/** What `diagnose` would do with one target, or with the project. */
export async function requestFor(text: string | null, context: Context): Promise<DiagnoseRequest> {
  const { named, reported } = meantBy(text ?? undefined);
  const request = await requestOf({ targets: named === null ? [] : [named], isOfRun: true }, context);
  return reported === null ? request : { ...request, reported };
}

/** Diagnoses the project, or one target of it. Throws `diagnose/no-target`. */
export async function survey(
  named: string | null,
  context: Context & Progress,
  options: Partial<Pick<DiagnoseRequest, 'fallsBackToAdmin' | 'budgetMs'>> = {},
): Promise<ProjectSurvey> {
  const request = { ...(await requestFor(named, context)), ...options };
  using _ = context.progress?.(() => 'Checking Redis');
  const { facts } = await diagnose(request, context.signal).catch((thrown: unknown) => {
    throw thrown instanceof NoTarget ? errors.noTarget({}, { cause: thrown }) : thrown;
  });
  context.signal.throwIfAborted();
  return await surveyOf(facts, request, context.signal);
}

/** The same from the facts of a diagnosis that is done. */
export async function surveyOf(
  facts: Facts,
  request: DiagnoseRequest,
  signal: AbortSignal,
  chosen?: ChosenTargets,
): Promise<ProjectSurvey> {
  // A part of its own: most commands that can change something never judge, and all causes take long to load.
  const { judgementOn, toReport } = await import('../../diagnose/verdict.ts');
  const judgement = judgementOn(facts);
  const { project, roots } = judgement;
  const { targets: found, model } = chosen ?? (await targetsOf(request, null, signal));
  // The diagnosis drops a guessed server that refuses our login.
  const dropped = (model?.targets ?? []).filter(
    ({ isBesideApp, target }) => isBesideApp && !project.targets.some(({ name }) => name === target.fact.name),
  );
  const targets = found.filter((each) => !dropped.some(({ target }) => target === each));
  return {
    request,
    all: project,
    targets,
    ...(chosen?.written && { needsName: true }),
    declared: model?.targets,
    causes: roots.map(seen),
    verdict: () => verdictOf(toReport(judgement, facts, 0)),
    foresee: (settings) => judgementOn(withSettings(facts, settings)).roots.map(seen),
  };
}

/** The same for a runbook that may need no Redis of this project. Throws `diagnose/no-target` for any other. */
export async function surveyFor(
  { isAboutService }: Runbook,
  named: string | null,
  context: Context & Progress,
): Promise<ProjectSurvey> {
  try {
    return await survey(named, context);
  } catch (error) {
    if (!isAboutService || !isRediscueError(error) || error.code !== errors.table.noTarget.code) throw error;
    const { judgementOn } = await import('../../diagnose/verdict.ts');
    const { project } = judgementOn({
      schema: 1,
      tool: 'rediscue',
      takenAt: new Date().toISOString(),
      budgetMs: 0,
      look: 'files',
      facts: [],
      notChecked: [],
    });
    return {
      request: await requestFor(named, context),
      all: project,
      targets: [],
      causes: [],
      verdict: () => null,
      foresee: () => [],
    };
  }
}

const seen = ({ finding, severity }: Judgement['roots'][number]): SeenCause => ({
  key: finding.key,
  code: finding.cause.code,
  summary: finding.found.summary,
  subjects: [...finding.subjects],
  target: finding.target,
  isCritical: severity === 'critical',
  // What was slow is over, and says nothing of a change since.
  isSerious: severity === 'critical' || (severity === 'error' && !finding.cause.code.startsWith('latency/')),
  runbooks: runbooksIn(finding.found),
  afterEdit: (finding.found.remedies ?? []).flatMap(({ runbook, steps }) =>
    runbook === 'recreate-container' && steps.some((step) => step.do === 'edit') ? [runbook] : [],
  ),
  asRoot: (finding.found.remedies ?? []).flatMap(({ runbook, needsRoot }) => (runbook && needsRoot ? [runbook] : [])),
  losing: (finding.found.remedies ?? []).flatMap(({ runbook, losesData }) => (runbook && losesData ? [runbook] : [])),
  start: finding.found.remedies?.map(startOf).find(Boolean),
  givenTo: Object.fromEntries(
    (finding.found.remedies ?? []).flatMap(({ runbook, given }) => (runbook && given ? [[runbook, given]] : [])),
  ),
});

const startOf = ({ steps: [step, ...more], runbook, losesData }: Action): string | undefined =>
  step?.do === 'run' &&
  more.length === 0 &&
  !runbook &&
  !losesData &&
  /^(docker|podman) start /.test(step.argv.join(' '))
    ? step.argv.map(quoted).join(' ')
    : undefined;

/** Those that its fixes name. */
const runbooksIn = (found: Judgement['roots'][number]['finding']['found']): string[] => [
  ...(found.remedies ?? []).flatMap(({ runbook }) => runbook ?? []),
  ...(hasFileFix(found) ? [fileFix.name] : []),
];

/** Root causes that a runbook is for, and whose fixes name it. */
export const causesFor = (
  { name, fits }: Pick<Runbook, 'name' | 'fits'>,
  { causes: present }: Pick<ProjectSurvey, 'causes'>,
) =>
  present
    .filter(({ code, runbooks }) => fits.includes(code) || runbooks.includes(name))
    .map((cause) => ({ ...cause, given: cause.givenTo[name] }));

/**
 * What `--target` means. Reports hide passwords: a name with `***` is that of a target of this project, which knows
 * its password.
 */
export const meantBy = (text: string | undefined): { named: string | null; reported: string | null } =>
  text?.includes('***') ? { named: null, reported: text } : { named: text ?? null, reported: null };

/** The same for an earlier run: as it is named now, or as it was. Null: the project's own targets. */
export function meantAgain(text: string | undefined, before: string | null): string | null {
  const { named, reported } = meantBy(text);
  return reported === null ? (named ?? before) : null;
}

/**
 * The target that a runbook is about: the `reported` one, the only one, or the only one with a problem that the runbook
 * is for. Throws `cli/several-targets`: with several, none is chosen, and never all.
 */
export function targetFor(runbook: Runbook, surveyed: ProjectSurvey, reported: string | null): Target {
  const { targets } = surveyed;
  if (reported !== null) {
    const own = targets.find(({ fact }) => fact.name === reported);
    if (own !== undefined) return own;
    throw runErrors.notPossible({ why: `this project has no ${printable(reported)}`, instead: null });
  }
  const ill = new Set(causesFor(runbook, surveyed).map(({ target }) => target));
  const serversOf = (some: readonly Target[]) => {
    const declared = surveyed.declared?.filter(({ target }) => some.includes(target)) ?? [];
    return distinct(some, runbook).filter((target) => !isPublishedTwin(target, declared, runbook.isForAllDatabases));
  };
  const affected = withoutWaiting(serversOf(targets.filter(({ fact }) => ill.has(fact.name))), surveyed);
  const real = targets.filter((target) => !isContainersLoopback(target, surveyed.declared ?? []));
  const all = serversOf(real.length > 0 ? real : targets);
  const chosen = affected.length === 0 && all.length === 1 ? all : affected;
  const [first] = chosen;
  if (first === undefined && targets.length === 0) throw errors.noTarget({});
  if (first === undefined || chosen.length > 1)
    throw errors.severalTargets({ names: (first === undefined ? all : chosen).map(({ fact }) => fact.name) });
  const isGuess = surveyed.declared?.some(({ target, isBesideApp }) => target === first && isBesideApp);
  if (isGuess && runbook.changesKeys && surveyed.request.targets.length === 0)
    throw runErrors.notPossible({
      why: 'no file shows which Redis your app uses',
      instead: `If you mean this project's Redis, add --target ${quoted(first.fact.name)}`,
    });
  return first;
}

/** `localhost` in a compose service that has no Redis of its own is a mistake, and no second server. */
const isContainersLoopback = (target: Target, all: readonly DeclaredTarget[]): boolean =>
  all.some(
    (each) =>
      each.target === target &&
      each.format === 'compose' &&
      !each.hostNetwork &&
      each.server === null &&
      each.surveyed === undefined &&
      all.some(
        ({ server, consumers }) =>
          server !== null && consumers.some(({ name }) => each.consumers.some((own) => own.name === name)),
      ) &&
      target.fact.addresses.some(({ host }) => isOwnMachine(host)),
  );

/** The trouble of a stopped primary also shows at the target of its replica. */
function withoutWaiting(targets: readonly Target[], { all }: ProjectSurvey): Target[] {
  const entriesOf = ({ fact }: Target) => all.targets.find(({ name }) => name === fact.name)?.entries ?? [];
  const waiting = targets.flatMap(entriesOf).flatMap((at) => at.get('localReplicas')?.replicas ?? []);
  return targets.filter((target) => !waiting.some(({ subject }) => subject === entriesOf(target)[0]?.subject));
}

/** The first of each group of targets that differ only in spelling, such as no database and database 0. */
function distinct(targets: readonly Target[], { isForAllDatabases }: Runbook): Target[] {
  const keys = targets.map(({ fact, credentials, tls }) => {
    const { kind, addresses, path, primaryName, database, username } = fact;
    const login = [username ?? 'default', credentials.password];
    const number = isForAllDatabases ? 0 : (database ?? 0);
    return JSON.stringify([kind, comparable(addresses), path, primaryName, number, login, Boolean(tls)]);
  });
  return targets.filter((_, index) => keys.indexOf(keys[index] ?? '') === index);
}
