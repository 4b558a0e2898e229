import { composeUp } from '../../diagnose/causes/fixes/steps.ts';
import { shellLines } from '../../diagnose/fixes/shell.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { containersIn } from '../../diagnose/report/text-container.ts';
import type { ProgramFact } from '../../facts/index.ts';
import type { FixPlan } from './plan.ts';

/** The commands that give the app's containers a change: a container keeps the variables that it was created with. */
export function loadingCommands({ services }: Pick<FixPlan, 'services'>, after: Report): string[] {
  const { containers = [], runtime } = containersIn(after) ?? {};
  const outdated = [...new Set(services.map(({ program }) => program))].filter(({ name, place }) =>
    containers.some((each) => each.service === name && each.place?.file === place.file && each.startedAt !== null),
  );
  // A service that has the changed value too, perhaps Redis, would be replaced too.
  const options = services.some(({ program, places }) => places.length > 0 && !outdated.includes(program))
    ? ['--no-deps']
    : [];
  // The report also knows how their containers were started.
  const checked = after.evidence.flatMap(({ probe, data }) => (probe === 'program' ? [data as ProgramFact] : []));
  const started = outdated.map(
    (one) => checked.find(({ name, group }) => name === one.name && group === one.group) ?? one,
  );
  return shellLines(started.map((service) => composeUp(service, runtime, ...options)));
}
