import type { Context } from '../common/command/context.ts';
import { errors } from '../common/errors/errors.ts';
import type { Config } from '../config/read.ts';
import { diagnose, factsFor } from '../diagnose/index.ts';
import { probeErrors } from '../diagnose/sources/probes/errors.ts';
import { settingsOf } from '../diagnose/targets/app-settings.ts';
import { configuredApp, variablesOf } from '../diagnose/targets/configured.ts';
import { onlyTargets } from '../diagnose/targets/index.ts';
import { requireEnvironment, withoutShellsRedis } from '../diagnose/targets/named-environment.ts';
import { NoTarget } from '../diagnose/targets/no-target.ts';
import { whyOtherServer } from '../diagnose/targets/other-server.ts';
import { reachTargets } from '../diagnose/targets/reach.ts';
import type { Fact, Facts } from '../facts/index.ts';
import { withheldPasswordText } from '../facts/targets/withheld-password.ts';
import type { Target } from '../redis/target/index.ts';
import { type DiagnoseOptions, requestOf } from '../run/diagnose/request.ts';
import { groupBehind } from '../run/servers/proxy/group-behind.ts';
import { channelContextOf, channelsOf } from '../watch/notices/channels.ts';
import separation from './checks/foundation/separation.ts';
import { sharedWithProduction, sharesKeys } from './shared-redis.ts';
import type { AppAddresses, Subject } from './subject.ts';
import { UsedRedis } from './used-redis.ts';

export type SubjectRequest = Pick<DiagnoseOptions, 'targets' | 'cloud' | 'cloudFacts' | 'noWrite' | 'env'>;

/** Finds the app's Redis in the named environment, and diagnoses it. Throws `diagnose/no-target`. */
export async function findSubject(
  { env, targets = [], cloud = [], cloudFacts = [], noWrite = false }: SubjectRequest,
  context: Context,
): Promise<{ subject: Subject; config: Config | null }> {
  const environment = env ?? null;
  const given = await requestOf({ targets, env, cloud, cloudFacts, noWrite }, context);
  const request = env === undefined ? given : await withoutShellsRedis(env, given, context.signal);
  const { environment: variables, config = null } = request;
  const { signal } = context;
  try {
    const { reached, layers, model } = await reachTargets(request, signal);
    const app = await settingsOf(
      configuredApp(config),
      layers,
      reached.map(({ target }) => target),
      request,
      model,
    );
    const [first, ...others] = await Promise.all(
      reached.map(async ({ target, entries }) => {
        const isSame = (other: (typeof reached)[number]) => other.target.fact.name === target.fact.name;
        const find = async () => (await reachTargets(request, signal)).reached.find(isSame)?.entries ?? entries;
        const otherServer = await whyOtherServer(target, model, request, signal);
        return new UsedRedis(otherServer === null ? target : { ...target, otherServer }, entries, signal, find);
      }),
    );
    if (first === undefined) throw errors.noTarget({});
    const isCompared = environment !== null && config?.settings.verify?.without?.[separation.name] === undefined;
    const own = reached.map(({ target }) => target);
    const shared = isCompared ? await sharedWithProduction(environment, own, request, context) : [];
    if (environment !== null && !sharesKeys(shared))
      requireEnvironment(environment, { targets: own, layers, model }, request);
    const { report, facts } = await diagnose({ ...request, write: request.write && !sharesKeys(shared) }, signal);
    for (const target of own) refuseUnknownLogin(target, facts);
    for (const redis of [first, ...others])
      redis.behind = await groupBehind(redis.target, { environment: variables, signal });
    const channelContext = channelContextOf(context.folder, { environment: variables });
    const ofProject = variablesOf(variables, layers);
    const subject: Subject = {
      environment,
      redis: [first, ...others],
      shared,
      app: addressesOf(app?.urls ?? []),
      channels: channelsOf(config?.settings.watch?.notify ?? [], channelContext),
      settings: config?.settings.verify ?? {},
      report,
      facts,
      inspect: (target) => factsFor(onlyTargets([target]), { ...request, write: false }, signal),
      folder: context.folder,
      variables,
      variable: (name) => ofProject(name) ?? channelContext.variable(name),
      signal,
    };
    return { subject, config };
  } catch (thrown) {
    throw thrown instanceof NoTarget ? errors.noTarget({}, { cause: thrown }) : thrown;
  }
}

/** The app may well log in where we can't, so no check may fail for that. Throws `server/unusable`. */
function refuseUnknownLogin({ fact: { name, withheldPassword } }: Target, { facts }: Facts): void {
  if (!withheldPassword) return;
  const isAsked = facts.some(
    (each) => each.probe === 'auth' && each.target === name && (each as Fact<'auth'>).data.outcome === 'withheld',
  );
  if (!isAsked) return;
  const { why, fix } = withheldPasswordText(withheldPassword);
  throw probeErrors.unusable({
    server: name,
    target: null,
    why: `it needs a password, so nothing was checked. ${why}`,
    instead: `${fix}.`,
  });
}

function addressesOf(urls: readonly { role: string; url: string }[]): AppAddresses {
  const first = (role: string) => urls.find((each) => each.role === role)?.url ?? null;
  return { url: first('base'), health: first('health'), metrics: first('metrics') };
}
