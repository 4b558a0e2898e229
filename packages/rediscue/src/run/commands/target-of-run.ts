import type { Context } from '../../common/command/context.ts';
import { errors } from '../../common/errors/errors.ts';
import { clean } from '../../common/text/layout.ts';
import { quoted } from '../../common/text/quoted.ts';
import { activeTunnel } from '../../diagnose/sources/probes/tunnel.ts';
import { targetsOf } from '../../diagnose/targets/index.ts';
import { withoutLogin } from '../../facts/own/run-servers.ts';
import type { Target } from '../../redis/target/index.ts';
import { oneTarget } from '../../stack/one-target.ts';
import { runErrors } from '../contract/errors.ts';
import { nameInJournal } from '../journal/name-in-journal.ts';
import type { RunRecord } from '../journal/records.ts';
import { meantAgain, meantBy, requestFor } from './survey.ts';

/** The option that means the same Redis in the next command, which gets a password from the environment. */
export function targetOption(text: string | undefined, target: Target | undefined): string {
  if (text === undefined || target === undefined) return '';
  return ` --target ${quoted(clean(meantBy(text).reported ?? nameInJournal(text, target).named ?? text))}`;
}

const hasPassword = ({ credentials, admin }: Target): boolean => (admin?.password ?? credentials.password) !== null;

/**
 * `--target` for going on with a run. A journal has no password. If the run was given a URL that is the project's own,
 * with the same user, the project has the password.
 */
export async function namedAgain(
  { named, target: name }: RunRecord,
  again: string | undefined,
  context: Context,
): Promise<string | undefined> {
  if (again !== undefined || named === null || !name?.includes('***')) return again;
  if (hasPassword(await oneTarget(named, context))) return undefined;
  const { targets } = await targetsOf(await requestFor(name, context), null, context.signal);
  return targets.some(({ fact }) => fact.name === name) ? name : undefined;
}

/**
 * The target of an earlier run, with its credentials as they are now; `again` names it again. Null if the run is only
 * about files. Throws `diagnose/no-target`, `run/no-password` and `run/other-target`.
 */
export async function targetOf(
  { id, named, target: name, operations, context: cluster }: RunRecord,
  again: string | undefined,
  context: Context,
): Promise<Target | null> {
  if (name === null) return null;
  // `redis:6379` is another server in each cluster, and in a compose project.
  if (cluster !== undefined && cluster !== activeTunnel()?.request.context)
    throw runErrors.notPossible({
      why: `${id} changed a Redis in Kubernetes`,
      instead: `Add --context ${quoted(clean(cluster))}, and the --namespace of that run.`,
    });
  // The journal of a stack's failover has an address without a login. The stack's folder has the login.
  const failover = operations.find(({ kind }) => kind === 'stack-failover');
  if (failover !== undefined && again === undefined && !name.includes('***'))
    return oneTarget((failover.input as { folder: string }).folder, context);
  const { reported } = meantBy(again);
  const isOther = reported !== null && withoutLogin(reported) !== withoutLogin(name);
  if (isOther) throw runErrors.otherTarget({ id, target: name });
  const text = meantAgain(again, named);
  const targets =
    text === null
      ? (await targetsOf({ ...(await requestFor(null, context)), reported: name }, null, context.signal)).targets
      : [await oneTarget(text, context, { isOfRun: true })];
  const found =
    targets.find(({ fact }) => fact.name === name) ??
    targets.find(({ fact }) => withoutLogin(fact.name) === withoutLogin(name));
  if (found !== undefined && again === undefined && named !== null && name.includes('***') && !hasPassword(found))
    throw runErrors.noPassword({ id, target: name });
  if (found !== undefined) return found;
  if (targets.length > 0) throw runErrors.otherTarget({ id, target: name });
  throw errors.noTarget({});
}
