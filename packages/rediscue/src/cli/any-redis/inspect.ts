import { errors } from '../../common/errors.ts';
import { printable } from '../../common/printable.ts';
import { diagnose, factsFor } from '../../diagnose/index.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { targetsOf } from '../../diagnose/targets.ts';
import type { Facts } from '../../facts/index.ts';
import { diagnoseTargets } from '../../run/diagnose/diagnose-project.ts';
import { requestOf } from '../../run/diagnose/request.ts';
import type { World } from '../command.ts';

export interface Inspection {
  report: Report;
  facts: Facts;
}

/** A diagnosis that writes nothing: of one target, or of all that the project has. */
export async function inspect(target: string | undefined, world: World): Promise<Inspection> {
  using _ = world.progress(() => 'Checking Redis');
  const found = await (target?.includes('***')
    ? inspectReported(target, world)
    : diagnoseTargets(await requestOf({ targets: target === undefined ? [] : [target], noWrite: true }, world), world));
  if (world.signal.aborted) throw errors.interrupted({});
  return found;
}

/** Reports hide passwords. The project knows the one of a target that they name with `***`. */
async function inspectReported(name: string, world: World): Promise<Inspection> {
  const request = await requestOf({ noWrite: true }, world);
  const chosen = await targetsOf(request, null, world.signal);
  const targets = chosen.targets.filter(({ fact }) => fact.name === name);
  if (targets.length === 0) throw errors.noTarget({ masked: printable(name) });
  const facts = await factsFor(request, world.signal, { ...chosen, targets });
  return diagnose({ ...request, facts }, world.signal);
}
