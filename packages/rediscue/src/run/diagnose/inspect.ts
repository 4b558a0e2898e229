import type { Context, Progress } from '../../common/command/context.ts';
import { errors } from '../../common/errors/errors.ts';
import { printable } from '../../common/text/printable.ts';
import { diagnoseFacts, factsFor } from '../../diagnose/index.ts';
import type { EndpointView } from '../../diagnose/judge/causes/define.ts';
import { projectView } from '../../diagnose/judge/view.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { onlyTargets, targetsOf, withDatabase } from '../../diagnose/targets/index.ts';
import type { Facts } from '../../facts/index.ts';
import type { HistoryFact } from '../../facts/servers/harm.ts';
import { distinctServers } from '../../facts/servers/info.ts';
import { diagnoseTargets } from './diagnose-targets.ts';
import type { HistorySource } from './history.ts';
import { requestOf } from './request.ts';

export interface InspectRequest extends Progress, HistorySource {
  /** Default: all targets of the project. */
  target?: string | undefined;
  /** Only those of the set-up that is in use. */
  followsSetUp?: boolean;
}

export interface InspectedServer {
  /** The name of its target, without secrets. */
  target: string;
  endpoint: EndpointView;
}

/** A diagnosis that writes nothing, and the servers that it contacted. */
export async function inspect(
  { target, progress, readHistory, followsSetUp = false }: InspectRequest,
  context: Context,
): Promise<{ report: Report; servers: InspectedServer[] }> {
  using _ = progress?.(() => 'Checking Redis');
  const targets = target === undefined ? [] : [target];
  const { report, facts } = await (target?.includes('***')
    ? diagnoseMasked(target, { readHistory }, context)
    : diagnoseTargets(
        { ...(await requestOf({ targets, noWrite: true, readHistory }, context)), followsSetUp },
        context,
      ));
  if (context.signal.aborted) throw errors.interrupted({});
  const names = new Set(report.targets.map(({ name }) => name));
  const servers = projectView(facts)
    .targets.filter(({ name }) => names.has(name))
    .flatMap(({ name, endpoints }) => distinctServers(endpoints).map((endpoint) => ({ target: name, endpoint })));
  return { report, servers };
}

/** The same for the stack in `home` alone, whatever the project declares. Null if no primary answered INFO. */
export async function inspectStack(
  home: string,
  history: HistoryFact | undefined,
  budgetMs: number,
  { folder: project, environment, signal }: Context,
): Promise<Report | null> {
  const ownStack = (await import('./own-stack.ts')).ownStack(project, project, home);
  if (ownStack === null) return null;
  const probing = { budgetMs, windowMs: 200, write: false };
  const request = { ...probing, targets: [], project, environment, config: null, ownStack, history };
  const { report, facts } = await diagnoseFacts(await factsFor(onlyTargets([ownStack.target]), request, signal));
  if (signal.aborted) throw errors.interrupted({});
  return projectView(facts).targets[0]?.endpoints.some((at) => at.info('role') === 'master') ? report : null;
}

/** Reports hide passwords. The project knows the one of a target that they name with `***`. */
async function diagnoseMasked(
  name: string,
  source: HistorySource,
  context: Context,
): Promise<{ report: Report; facts: Facts }> {
  const { database, ...request } = await requestOf({ ...source, noWrite: true }, context);
  const chosen = await targetsOf({ ...request, reported: name }, null, context.signal);
  const targets = chosen.targets.filter(({ fact }) => fact.name === name);
  if (targets.length === 0) throw errors.noTarget({ masked: printable(name) });
  return diagnoseFacts(await factsFor(withDatabase({ ...chosen, targets }, database), request, context.signal));
}
