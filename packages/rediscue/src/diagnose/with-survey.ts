import type { Fact, Facts, NotChecked } from '../facts/index.ts';
import { thisMachine } from '../facts/subjects.ts';
import { gather } from './checks/gather.ts';
import { addFact, factsFor, isRefusedLogin, NoTarget, reportOn } from './index.ts';
import type { Report } from './report/contract.ts';
import type { DiagnoseRequest } from './request.ts';
import { withAnswers } from './survey/identity.ts';
import { type Survey, startSurvey } from './survey/index.ts';
import { markContainers } from './targets/containers.ts';
import { closedNote, withReplicasReadOnly } from './targets/found/guesses.ts';
import {
  isOnThisMachine,
  machineServers,
  type SurveyedTargets,
  withoutServers,
  withProjectServers,
} from './targets/found/index.ts';
import { type ChosenTargets, targetsOf } from './targets/index.ts';

export interface SurveyedDiagnosis {
  report: Report;
  facts: Facts;
  /** What was checked, if the survey has changed that. */
  chosen?: ChosenTargets;
  /** The project has no Redis that could be checked. The report is about the other servers of this machine. */
  missing?: { error: NoTarget; isInProject: boolean; closed: readonly NotChecked[] };
}

/** `diagnose` for a person or their assistant: it also sees what runs on this machine. */
export async function diagnoseWithSurvey(given: DiagnoseRequest, signal: AbortSignal): Promise<SurveyedDiagnosis> {
  const started = performance.now();
  let opened: Survey | undefined;
  const survey = (): Survey => (opened ??= startSurvey(given, signal));
  // A failure is thrown where the survey is awaited.
  const onWindow = () => void setTimeout(() => opened?.servers().catch(() => undefined), given.windowMs / 4);
  const request = (more: Partial<DiagnoseRequest> = {}): DiagnoseRequest => ({
    ...given,
    ...(opened && { engines: opened.engines, survey: opened }),
    budgetMs: Math.max(given.budgetMs / 2, given.budgetMs - (performance.now() - started)),
    onWindow,
    followsSetUp: given.targets.length === 0,
    ...more,
  });
  const closed: NotChecked[] = [];
  const finish = async (facts: Facts, chosen?: SurveyedTargets): Promise<SurveyedDiagnosis> => {
    const servers = (await opened?.servers())?.map(({ fact }) => fact);
    if (servers) addFact(facts, 'survey', thisMachine, { servers: withAnswers(servers, facts) });
    if (given.staysInProject) dropOtherProjects(facts);
    // Beside a Redis that the project names, the gaps of the survey would only be noise.
    const gaps = chosen?.targets.length === chosen?.found.length && chosen ? survey().notChecked : [];
    facts.notChecked.push(
      ...[...closed, ...gaps].filter(({ what }) => !facts.notChecked.some((each) => each.what === what)),
    );
    facts.budgetMs = given.budgetMs;
    const report = await reportOn(facts, given, performance.now() - started);
    if (!chosen?.found.length) return { report, facts, ...(chosen?.model?.setUp && { chosen }) };
    await markContainers(chosen, given);
    return { report, facts, chosen };
  };

  /** Checks again without the servers that we couldn't get into: the app may know more than we do. */
  const check = async (chosen: SurveyedTargets, more?: Partial<DiagnoseRequest>): Promise<SurveyedDiagnosis> => {
    const facts = await factsFor(request(more), signal, chosen);
    const isGuess = given.targets.length === 0 && chosen.model?.targets.some(({ isBesideApp }) => isBesideApp);
    if (isGuess && !more?.needsAppsTarget && facts.facts.some(isRefusedLogin))
      return checkProject({ needsAppsTarget: true });
    const notes = chosen.found.map((each) => closedNote(each, facts));
    const dropped = chosen.found.filter((_, at) => notes[at]);
    if (dropped.length === 0) return finish(withReplicasReadOnly(facts), chosen);
    closed.push(...notes.filter((note) => note !== null));
    return check(withoutServers(chosen, dropped), more);
  };
  const checkProject = async (more?: Partial<DiagnoseRequest>): Promise<SurveyedDiagnosis> => {
    const declared = await targetsOf(request(more), null, signal);
    const isSet = given.targets.length > 0 || given.config?.settings.targets !== undefined || declared.isCutShort;
    if (declared.targets.some(isOnThisMachine)) survey();
    // A given log, and a provider's facts, may be about another machine.
    const isElsewhere = declared.targets.length === 0 && (given.log !== undefined || given.cloud !== undefined);
    return check(
      isSet || isElsewhere
        ? { ...declared, found: [] }
        : await withProjectServers(declared, survey(), given.project, signal),
      more,
    );
  };

  // A failure is thrown where the processes are awaited.
  if (given.targets.length === 0)
    survey()
      .processes()
      .catch(() => undefined);
  const result = await checkProject().catch(asNoTarget);
  if (!(result instanceof NoTarget)) return result;
  if (given.staysInProject) throw result;
  const hasOwn = (await survey().servers()).some(({ fact }) => fact.isOfProject);
  const missing = { error: result, isInProject: hasOwn || survey().project.isProject, closed };
  const others = hasOwn ? null : await machineServers(survey(), given.project, signal);
  const outside = { findsRunningApps: false, ...(!missing.isInProject && { scope: 'machine' as const }) };
  const ofMachine = others && (await check(others, outside).catch(asNoTarget));
  if (ofMachine !== null && !(ofMachine instanceof NoTarget)) return { ...ofMachine, missing };
  closed.push(...survey().notChecked);
  return { ...(await finish(await gather([], request(outside), signal))), missing };
}

/** A server that the project uses stays, whoever has started it. */
function dropOtherProjects({ facts }: Facts): void {
  for (const { data } of facts.filter((fact): fact is Fact<'survey'> => fact.probe === 'survey'))
    data.servers = data.servers.filter(({ isOfProject, checkedAt }) => isOfProject || checkedAt.length > 0);
  for (const { data } of facts.filter((fact): fact is Fact<'apps'> => fact.probe === 'apps'))
    data.apps = data.apps.filter(({ isOfProject }) => isOfProject);
}

function asNoTarget(thrown: unknown): NoTarget {
  if (thrown instanceof NoTarget) return thrown;
  throw thrown;
}
