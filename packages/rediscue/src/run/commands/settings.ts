import { isRediscueError } from '../../common/errors/errors.ts';
import { comparable, type Target } from '../../redis/target/index.ts';
import type { RunDocument } from '../contract/documents.ts';
import { runErrors } from '../contract/errors.ts';
import { lossKey } from '../engine/document.ts';
import { isAllowed, refuseUnacceptedLoss } from '../guard/consent.ts';
import { readRun, runsOf } from '../journal/records.ts';
import { config } from '../runbooks/config.ts';
import { lossAtRestart } from '../saving/losses.ts';
import type { SettingsPlan } from '../settings/plan.ts';
import { beginRun } from './begin.ts';
import type { EndedRun, RunContext, StartRequest } from './contract.ts';
import { planDocument } from './plan-document.ts';
import { type PlannedRun, planRun } from './plan-run.ts';
import { prepareChange } from './prepare.ts';
import { meantBy, type ProjectSurvey, survey } from './survey.ts';

export interface SettingsRequest extends StartRequest {
  /** Each as `NAME=VALUE`. */
  settings: readonly string[];
  /** Also if Redis then deletes keys at once, or saves them no more. */
  acceptsDataLoss?: boolean;
  /** Also if clients are locked out, or then get errors. */
  breaksClients?: boolean;
}

export type SettingsResult =
  /** `kept`: the plan of a change that stays. The document's notes begin with what it leaves to a person. */
  | (EndedRun & { kept?: SettingsPlan })
  | { kind: 'planned'; status: 0; document: RunDocument; run: PlannedRun<SettingsPlan> }
  | { kind: 'declined'; status: 0; document: RunDocument }
  /** The servers have these settings already, so a script can repeat the command. 1: a restart still loses keys. */
  | { kind: 'unneeded'; status: 0 | 1; document: RunDocument };

/** Plans a change of settings, asks, makes it on all servers, and undoes it if it does harm. */
export async function changeSettings(request: SettingsRequest, context: RunContext): Promise<SettingsResult> {
  const { dryRun = false, acceptsDataLoss: mayDelete = false, breaksClients, ...options } = request;
  await prepareChange(dryRun, context);
  for (;;) {
    const run = await planned(request, mayDelete || dryRun, context).catch(ifUnneeded);
    if ('kind' in run) return run;
    const { plan } = run;
    if (plan.operations.length === 0) return onlyInFiles(plan);
    if (dryRun) return { kind: 'planned', status: 0, document: settingsDocument(run, 'planned'), run };
    if (request.yes) refuseUnacceptedLoss(plan);
    const refusal = runErrors.noConsent({ runbook: 'config apply' });
    const ask = (production: string | null) => request.ask?.({ kind: 'settings', plan, production });
    if (!(await isAllowed(run.target, request, refusal, context, ask)))
      return { kind: 'declined', status: 0, document: settingsDocument(run, 'declined') };
    const before = [...run.before, ...plan.expected];
    const by = { named: meantBy(request.target).named, by: 'person' } as const;
    // Confirming a plan which says that writes will stop accepts the errors of clients.
    const acceptsErrors = breaksClients || (!request.yes && plan.effects.some(({ harm }) => harm === 'stops'));
    const ended = await beginRun(
      { ...run, plan: { ...plan, notes: warningsOf(plan) } },
      by,
      { ...options, before, acceptsErrors },
      context,
    );
    const { outcome } = readRun(runsOf(context.folder), ended.record.id);
    if (outcome === 'done' || outcome === 'not-verified') return kept(ended, plan);
    if (!ended.ending.isOutdated || request.onOutdated === undefined) return ended;
    request.onOutdated(ended.ending.why ?? '');
  }
}

/** Without what the result leaves to a person. */
const warningsOf = ({ notes = [], byHand, left }: SettingsPlan): string[] =>
  notes.filter((note) => !byHand.includes(note) && !left.includes(note));

/** A server that was away has other settings now, so not all is done. */
function kept(ended: EndedRun, plan: SettingsPlan): SettingsResult {
  const notes = [...new Set([...plan.left, ...plan.byHand, ...(plan.warnings ?? []), ...ended.document.notes])];
  const document = { ...ended.document, notes };
  return { ...ended, status: plan.left.length > 0 ? 1 : ended.status, document, kept: plan };
}

function ifUnneeded(error: unknown): SettingsResult {
  if (!isRediscueError(error) || error.code !== runErrors.table.alreadySo.code) throw error;
  return unneeded(error.message);
}

const unneeded = (title: string): SettingsResult => ({
  kind: 'unneeded',
  status: 0,
  document: planDocument({ runbook: config, plan: { title, operations: [] } }, 'done'),
});

function onlyInFiles({ servers, next = [] }: SettingsPlan): SettingsResult {
  const sentence = 'This is set and saved already, but a restart undoes it until the container is replaced';
  const losses = servers.flatMap(({ at }) => lossAtRestart(at, new Map())?.text ?? []);
  const document = { ...unneeded(sentence).document, sentence, next: [...next] };
  if (losses.length === 0) return { kind: 'unneeded', status: 0, document };
  const remaining = losses.map((summary) => ({ key: lossKey, summary }));
  return {
    kind: 'unneeded',
    status: 1,
    document: { ...document, outcome: 'not-verified', lead: losses.join(' '), remaining },
  };
}

async function planned(
  { settings, target, breaksClients }: SettingsRequest,
  mayDelete: boolean,
  context: RunContext,
): Promise<PlannedRun<SettingsPlan>> {
  const { reported } = meantBy(target);
  const surveyed = await survey(target ?? null, context);
  const given = {
    settings: settings.join('\n'),
    ...(mayDelete && { 'accept-data-loss': 'yes' }),
    ...(breaksClients && { 'break-clients': 'yes' }),
  };
  return planRun(config, surveyed, given, context, reported ?? onlyServer(surveyed));
}

/** Uses that differ in their database alone have one server, and its settings. */
function onlyServer({ targets }: Pick<ProjectSurvey, 'targets'>): string | null {
  const [first] = targets;
  const addresses = ({ fact }: Target) => JSON.stringify([comparable(fact.addresses), fact.path, fact.primaryName]);
  return first !== undefined && targets.every((each) => addresses(each) === addresses(first)) ? first.fact.name : null;
}

const settingsDocument = (run: PlannedRun<SettingsPlan>, outcome: 'planned' | 'declined') => ({
  ...planDocument(run, outcome),
  target: run.target.fact.name,
  servers: run.plan.servers.map(({ at, isPrimary, settings }) => ({
    server: at.subject,
    isPrimary,
    settings: settings.map(({ name, from, to, inFile, lasting }) => ({
      name,
      now: from,
      wanted: to,
      inFile,
      isSaved: lasting.by !== 'hand',
    })),
  })),
  effects: run.plan.effects.map(({ text, harm }) => ({ text, harm })),
});
