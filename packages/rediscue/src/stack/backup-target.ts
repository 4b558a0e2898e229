import { lookup } from 'node:dns/promises';
import type { Context } from '../common/command/context.ts';
import { isRediscueError } from '../common/errors/errors.ts';
import { isSourceCode } from '../common/names/source-code.ts';
import { isHostOfContainers, isOwnMachine } from '../common/network/own-machine.ts';
import { openEngines } from '../diagnose/sources/probes/runtime/engines.ts';
import { isFrom } from '../redis/target/compose-origin.ts';
import type { Target } from '../redis/target/index.ts';
import { isSame } from '../redis/target/same.ts';
import { oneTarget, projectTargets, targetInUse } from './one-target.ts';

const engineMs = 5000;

/**
 * A backup means the same server whatever runs, or a store would mix the data of several. Only where the files lead to
 * no server does it follow the set-up in use, and only to this machine.
 */
export async function backupTarget(
  text: string | undefined,
  context: Context,
  hasOtherBackups: (target: Target) => Promise<boolean>,
): Promise<Target> {
  if (text !== undefined) return oneTarget(text, context);
  const written = oneTarget(undefined, context);
  const found = await written.catch((thrown: unknown) => {
    if (!isRediscueError(thrown)) throw thrown;
    return null;
  });
  if (found !== null && !(await leadsNowhere(found, context))) return found;
  const used = await targetInUse(undefined, context).catch(() => null);
  // The containers of an engine that is stopped can't be seen, and a default of the code may lead to any server.
  if (used === null || !isLocal(used) || isOnlyInCode(used) || (await hasOtherBackups(used))) return written;
  const others = found === null ? (await projectTargets(context)).filter((each) => !isSame(each, used)) : [];
  return (await Promise.all(others.map((each) => leadsNowhere(each, context)))).every(Boolean) ? used : written;
}

const isLocal = ({ fact }: Target): boolean =>
  fact.path !== null || fact.addresses.every(({ host }) => isOwnMachine(host));

const isOnlyInCode = ({ fact }: Target): boolean =>
  fact.sources.every(({ place }) => place && isSourceCode(place.file));

/** Only containers know its name, and no container has it. */
async function leadsNowhere(target: Target, { environment, signal }: Context): Promise<boolean> {
  const { names = [], project } = target.containers?.server ?? {};
  const isOfContainers = target.fact.addresses.every(({ host }) => names.includes(host) || isHostOfContainers(host));
  if (!isOfContainers || isLocal(target)) return false;
  const { engines, failed } = await openEngines(environment, engineMs, signal);
  const hasContainer = engines
    .flatMap(({ listed }) => listed)
    .some(({ service, call }) => call && project && isFrom(call.origin, project) && names.includes(service ?? ''));
  if (hasContainer || failed.length > 0) return false;
  const resolves = target.fact.addresses.map(({ host }) => lookup(host).then(Boolean, () => false));
  return !(await Promise.all(resolves)).includes(true);
}
