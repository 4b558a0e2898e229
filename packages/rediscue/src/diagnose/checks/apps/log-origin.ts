// Loaded only for a given log in a project that has several environments, or their templates: see decision 5.

import { isIpAddress } from '../../../common/network/address.ts';
import { isOwnMachine } from '../../../common/network/own-machine.ts';
import type { LogEnvironments } from '../../../facts/apps/app.ts';
import { targetPart } from '../../../facts/diagnosis/not-checked.ts';
import type { Fact } from '../../../facts/index.ts';
import { hasRealHost } from '../../../facts/targets/real-host.ts';
import type { ErrorRow } from '../../../redis/errors/row.ts';
import { errorRow } from '../../../redis/errors/table/index.ts';
import { hostAndPort, usedAddress } from '../../../redis/errors/used-address.ts';
import type { Target } from '../../../redis/target/index.ts';
import { isDeployment, modeOf, namesEnvironment } from '../../sources/files/project/environments.ts';
import type { DeclaredTarget } from '../../sources/files/project/index.ts';
import type { Candidates } from '../../sources/probes/running/find.ts';
import { appElsewhere } from '../../targets/app-side.ts';
import { isRefusedLogin } from '../../targets/choose-again.ts';
import type { Plan } from '../../targets/plan.ts';
import { isLocal } from '../../targets/platform-log.ts';
import type { JudgedLog, LoadJudge } from '../early-judge.ts';
import { gather } from '../gather.ts';

interface LogOrigin {
  /** What the report says about it. Absent: the log has errors of this machine too. */
  environments?: LogEnvironments;
  /** Those of the environments that the log is from. Absent: it is held against this machine. */
  targets?: Target[];
}

interface ThisMachine {
  targets: readonly Target[];
  /** Whether the project's app runs here, or has a container here. */
  hasApp: boolean;
  /** Judges the log's errors, and what the files say about targets of other environments. */
  read(targets: readonly Target[]): Promise<JudgedLog>;
  /** Checks the targets of this machine. */
  check(): Promise<{ refusesLogin: boolean; isDown: boolean }>;
}

const namesOf = (declared: readonly DeclaredTarget[]): string[] => [
  ...new Set(declared.flatMap(({ variant }) => variant ?? [])),
];

const from = (declared: readonly DeclaredTarget[], by: LogEnvironments['by'], isDownHere = false): LogOrigin => ({
  environments: { names: namesOf(declared), by, ...(isDownHere && { isDownHere }) },
  targets: declared.map(({ target }) => target),
});

/** People bring the log of staging to a laptop. The plan is then about the targets of that environment. */
export async function forOriginOfLog(plan: Plan, loadJudge: LoadJudge): Promise<Plan> {
  const here = await thisMachine(plan, loadJudge);
  return withTemplates(inOrigin(plan, await originOfLog(plan, here)), here);
}

function inOrigin(plan: Plan, origin: LogOrigin | null): Plan {
  if (origin === null) return plan;
  const { targets, environments } = origin;
  const log = { ...plan.app.log, logEnvironments: environments, mayPingLogged: false };
  if (targets === undefined) return { ...plan, app: { ...plan.app, log } };
  const why = 'the log seems to be from another environment';
  const leftOut = plan.targets
    .filter((each) => !targets.includes(each))
    .map(({ fact }) => ({ ...targetPart(fact.name), why }));
  const app = { ...appElsewhere(plan.request, plan.sources), log };
  return { ...plan, targets, app, notChecked: [...plan.notChecked, ...leftOut] };
}

/** Often a repository has only the template of a deployment's settings. */
async function withTemplates(plan: Plan, here: ThisMachine): Promise<Plan> {
  const { request, sources, project, app } = plan;
  const isSetHere = plan.targets.some(isSet);
  // `.env.example` says nothing where other files have the settings.
  const all = (project.placeholders?.() ?? []).filter(({ environment }) => environment !== null || !isSetHere);
  if (all.length === 0 || here.hasApp || isOfThisMachine(plan)) return plan;
  const logTemplates = (await here.read([])).fitting(all);
  if (logTemplates.length === 0) return plan;
  const log = { ...app.log, logTemplates, mayPingLogged: false };
  if (isSetHere) return { ...plan, app: { ...app, log } };
  // Nobody has set a Redis for this machine, so the client's default says nothing about the log.
  const why = 'the log seems to be from a deployment';
  const notChecked = [...plan.notChecked, ...plan.targets.map(({ fact }) => ({ ...targetPart(fact.name), why }))];
  return { ...plan, targets: [], app: { ...appElsewhere(request, sources), log }, notChecked, isLast: true };
}

/** A stack trace has the folder that the app ran in, and a log's name may have its environment. */
function isOfThisMachine({ request: { project }, sources: { log } }: Plan): boolean {
  const hasOwnPath = log?.read.text.includes(`${project}/`) && project.lastIndexOf('/') > 0;
  return hasOwnPath || namesEnvironment(log?.file.split('/').at(-1) ?? '', 'development');
}

/** What has started Rediscue, such as npx, runs in the project too. */
function hasOtherProcess(found: Candidates | undefined): boolean {
  const starters = new Set<number>();
  for (let pid = process.ppid; pid > 0 && !starters.has(pid); pid = found?.parents.get(pid) ?? 0) starters.add(pid);
  return found?.processes.some(({ pid }) => !starters.has(pid)) ?? false;
}

async function thisMachine(plan: Plan, loadJudge: LoadJudge): Promise<ThisMachine> {
  const { request, sources, budget, project, targets, app } = plan;
  const { model } = project;
  const options = { ...request, budgetMs: budget.leftMs() / 4, write: false, mayPingLogged: false };
  const hasContainer = model?.programs.some(({ fact }) => fact.kind === 'application' && fact.createdIn !== undefined);
  const hasProcess = async () => !app.log?.logPlatform && hasOtherProcess(await app.search.processes);
  return {
    targets,
    hasApp: hasContainer || (await hasProcess()),
    async read(others) {
      const settings = await appElsewhere(request, sources).settings(others);
      const facts = await gather(others, { ...options, app: settings }, budget.signal, model);
      return (await loadJudge()).judgeLog(facts);
    },
    async check() {
      const { facts } = await gather(targets, options, budget.signal, model);
      const isDown = facts.some((fact) => fact.probe === 'connect' && (fact as Fact<'connect'>).data.used === null);
      return { refusesLogin: facts.some(isRefusedLogin), isDown };
    },
  };
}

/** Null: the log is from here, or nothing suggests another environment. */
async function originOfLog(plan: Plan, here: ThisMachine): Promise<LogOrigin | null> {
  const [{ environment }, { log }, { model }] = [plan.request, plan.sources, plan.project];
  const others = (model?.targets ?? []).filter(
    ({ variant, target }) =>
      variant !== null &&
      isDeployment(variant) &&
      !here.targets.some((own) => own !== target && own.fact.name === target.fact.name),
  );
  if (log === undefined || others.length === 0 || isDeployment(modeOf(environment) ?? '')) return null;
  const own = here.targets.filter((each) => !others.some(({ target }) => target === each));
  const { events, fits } = await here.read(others.map(({ target }) => target));
  const ofRedis = events.filter(({ isRedis }) => isRedis);
  const addresses = ofRedis.flatMap((event) => usedAddress(event) ?? []);
  const isOwn = (address: string) => isOnThisMachine(address) || own.some((target) => hasAddress(target, address));
  const logged = events.flatMap((event) => usedAddress(event) ?? []).filter((address) => !isOwn(address));
  const named = others.filter(({ target }) => logged.some((address) => hasAddress(target, address)));
  if (named.length > 0) return addresses.some(isOwn) ? {} : from(named, 'address');

  if (ofRedis.length === 0 || addresses.some(isOwn) || here.hasApp || isOfThisMachine(plan)) return null;
  if (addresses.length > 0) {
    const possible = others.filter(({ target }) => addresses.some((address) => mayResolveTo(target, address)));
    return possible.length > 0 && own.every(isLocal) ? from(possible, 'settings') : null;
  }

  const rows = ofRedis.flatMap(({ error }) => errorRow(error ?? '') ?? []);
  const fitting = others.filter(({ target }) => rows.some((row) => fits(target.fact, row)));
  // What is seen here wins over what files suggest.
  const isSeenHere = async () =>
    rows.some(({ kind }) => kind === 'tls')
      ? own.some(({ fact }) => fact.tls)
      : rows.some((row) => row.class === 'login') && (await here.check()).refusesLogin;
  if (fitting.length > 0 && !(await isSeenHere())) {
    const isDownHere = own.some(isSet) && rows.some(isOfReaching) && (await here.check()).isDown;
    return from(fitting, 'settings', isDownHere);
  }
  // Nobody has set a Redis for this machine, so the client's default says nothing about the log.
  if (!own.some(isSet)) return from(others, 'settings');
  return { environments: { names: namesOf(others), by: 'unknown' } };
}

/** A server that is down gives this error too. */
const isOfReaching = (row: ErrorRow): boolean => row.class !== 'login' && row.kind !== 'tls';

const isSet = ({ fact }: Target): boolean =>
  fact.sources.some(({ part = 'host', implicit }) => part === 'host' && implicit !== 'address');

function isOnThisMachine(address: string): boolean {
  const host = hostAndPort(address)?.host;
  return host === undefined || isOwnMachine(host);
}

function hasAddress({ fact }: Target, address: string): boolean {
  const logged = hostAndPort(address);
  return fact.addresses.some(
    ({ host, port }) => host.toLowerCase() === logged?.host.toLowerCase() && port === (logged.port ?? port),
  );
}

/** Clients often log the IP address of a name. */
function mayResolveTo({ fact }: Target, address: string): boolean {
  const logged = hostAndPort(address);
  if (logged === null || !isIpAddress(logged.host) || !hasRealHost(fact)) return false;
  return fact.addresses.some(({ host, port }) => !isIpAddress(host) && !isOwnMachine(host) && port === logged.port);
}
