import { quoted } from '../../common/text/quoted.ts';
import connectionsOutliveChange from '../../diagnose/judge/causes/auth/connections-outlive-change.ts';
import { keyText } from '../../diagnose/judge/finding-key.ts';
import type { Target } from '../../redis/target/index.ts';
import type { AclPlanDocument } from '../acl/contract.ts';
import { rulesAllowing } from '../acl/index.ts';
import { runErrors } from '../contract/errors.ts';
import { isAllowed } from '../guard/consent.ts';
import { forgottenServers, notReached } from '../harms/unreached.ts';
import { seenStarts } from '../saving/arguments.ts';
import { planChange, stepsFor, type UserChange } from '../users/change.ts';
import { changeDocument } from '../users/document.ts';
import { beginRun } from './begin.ts';
import type { EndedRun, RightsPlan, RunContext, StartRequest } from './contract.ts';
import { prepareChange } from './prepare.ts';
import { observing, withGroup } from './rights-group.ts';
import { meantBy, survey } from './survey.ts';

export interface RightsRequest extends StartRequest {
  user: string;
  /** As `ACL SETUSER` takes them. */
  rules: readonly string[];
  /** How long clients are watched, to see what they would lose. */
  observeMs: number;
  /** Closes the user's connections, as `off` does anyway, and accepts that it can't log in. */
  disconnect?: boolean;
  /** Also if clients lose something that they use. */
  breaksClients?: boolean;
  /** The plan of a change that `yes` has agreed to: its warnings count without a question, too. */
  onPlan?(plan: RightsPlan): void;
}

/** Runs of this command are named `change-rights-1`. */
const runbook = { name: 'change-rights' };
/** An application uses most of its commands in this time. */
const watchSeconds = 5;

/** The plan of a change, with what clients would lose. */
export async function planRights(request: RightsRequest, context: RunContext): Promise<RightsPlan> {
  const found = await planned(request, context);
  const { change } = found;
  if (change.servers.some(({ effect }) => effect.losses.length > 0)) return planOf(found, 'refused');
  return planOf(found, stepsFor(change, { disconnect: false, watchSeconds: 0 }).length === 0 ? 'unneeded' : 'planned');
}

/** Plans a change of rights, asks, and makes it. If nothing was begun, the outcome of the plan says why. */
export async function changeRights(request: RightsRequest, context: RunContext): Promise<EndedRun | RightsPlan> {
  const { dryRun = false, disconnect = false, breaksClients = false } = request;
  const { named } = meantBy(request.target);
  await prepareChange(dryRun, context);
  // Before clients are watched: a diagnosis logs in as the application, too.
  const { causes, all } = dryRun ? { causes: [], all: null } : await survey(request.target ?? null, context);
  const found = await planned(request, context);
  const { change, target } = found;
  const operations = stepsFor(change, { disconnect, watchSeconds: breaksClients ? 0 : watchSeconds });
  // If the user's connections are closed on purpose, it is intended that it can't log in.
  const isWanted = (what: string) => breaksClients || (disconnect && what === 'login');
  if (change.servers.some(({ effect }) => effect.losses.some(({ what }) => !isWanted(what))))
    return planOf(found, 'refused');
  if (operations.length === 0) return planOf(found, 'unneeded');
  const plan = planOf(found, 'planned');
  if (dryRun) return plan;
  if (request.yes) request.onPlan?.(plan);
  const refusal = runErrors.noConsent({ runbook: 'acl apply' });
  const ask = (production: string | null) => request.ask?.({ kind: 'rights', plan, production });
  if (!(await isAllowed(target, request, refusal, context, ask))) return planOf(found, 'declined');
  const before = [
    ...causes.filter(({ isSerious }) => isSerious).map(({ key }) => key),
    // The plan says that they stay open.
    ...change.servers.map(({ server }) => keyText(connectionsOutliveChange.code, server, change.user)),
  ];
  const title = `Change the rights of ${[request.user, ...request.rules].map(quoted).join(' ')}`;
  const view = all?.targets.find(({ name }) => name === target.fact.name);
  const forgotten = view ? forgottenServers({ view, project: context.folder }) : [];
  // A server that only earlier runs know may be gone for good.
  const caveats = forgotten.filter((name) => !change.absent.includes(name)).map(notReached);
  const unsaved = change.absent.map(notReached);
  const { primaryName } = target.fact;
  if (unsaved.length > 0 && primaryName)
    caveats.push(`If a replica is gone for good, send \`SENTINEL RESET ${primaryName}\` to each Sentinel, 30 s apart.`);
  const starts = view ? seenStarts(view, context.folder) : {};
  const run = { runbook, plan: { title, operations, caveats, unsaved }, target, before, starts, causes: [] };
  const acceptsErrors = breaksClients || change.servers.every(({ effect }) => !effect.to.isOn);
  return beginRun(run, { named, by: 'person' }, { ...request, before, acceptsErrors }, context);
}

interface PlannedChange {
  change: UserChange;
  target: Target;
}

const planned = ({ user, rules, target, observeMs }: RightsRequest, context: RunContext): Promise<PlannedChange> =>
  withGroup(target, context, async (access) => ({
    change: await planChange(access.group, user, rules, () => observing(access, observeMs)),
    target: access.target,
  }));

const planOf = ({ change, target }: PlannedChange, outcome: AclPlanDocument['outcome']): RightsPlan => ({
  document: changeDocument(change, target.fact.name, outcome),
  allowing: rulesAllowing(change.servers.flatMap(({ effect }) => effect.losses)),
});
