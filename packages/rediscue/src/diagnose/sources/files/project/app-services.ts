import { originOf } from '../../../../redis/target/compose-origin.ts';
import type { AppService } from '../app/index.ts';
import type { Program } from '../reading.ts';
import type { DeclaredTarget, ProjectModel } from './index.ts';

/** The services of the project's compose files. Those that `docker compose up` starts come first. */
export const composePrograms = ({ programs }: ProjectModel): ProjectModel['programs'] =>
  programs
    .filter(({ program }) => program.format === 'compose')
    .toSorted((a, b) => Number(a.program.variant !== null) - Number(b.program.variant !== null));

export const appServiceOf = ({ name, group, place, image, folder }: Program, root: string): AppService => ({
  service: name,
  project: originOf(group, root),
  place,
  // Compose builds an image that is missing.
  image: folder === null ? (image?.value ?? null) : null,
});

/**
 * The services that use one of these targets. With `isWhole` also the applications beside a Redis for which the files
 * show no address: their logs may.
 */
export function appServices(
  model: ProjectModel,
  targets: readonly DeclaredTarget[],
  root: string,
  isWhole: boolean,
): AppService[] {
  const all = composePrograms(model).filter(({ program }) => program.variant === null);
  const uses = (subject: string, list: readonly DeclaredTarget[]) =>
    list.some(({ consumers }) => consumers.some(({ program, variant }) => program === subject && variant === null));
  const isBesideRedis = ({ group }: Program) =>
    all.some(({ program, fact }) => fact.kind === 'redis' && program.group === group);
  const dependsOnRedis = ({ group, dependsOn }: Program) =>
    all.some(
      ({ program, fact }) =>
        fact.kind === 'redis' && program.group === group && dependsOn.some(({ name }) => name === program.name),
    );
  return all
    .filter(
      ({ subject, program, fact }) =>
        uses(subject, targets) ||
        (isWhole && fact.kind === 'application' && isBesideRedis(program) && !uses(subject, model.targets)),
    )
    .map(({ subject, program }) => ({
      ...appServiceOf(program, root),
      usesRedis: uses(subject, targets) || dependsOnRedis(program),
    }));
}
