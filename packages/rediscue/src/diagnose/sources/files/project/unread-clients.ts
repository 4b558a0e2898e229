import type { Files, ReadingProblem, Use } from '../reading.ts';
import { meaningOf } from '../settings/meaning.ts';
import { appRoots, isWithin } from './app-root.ts';
import { aboutOf } from './beside-variables.ts';
import type { Consumer } from './consumer.ts';
import type { ProjectReading } from './read-project.ts';

/**
 * Leaves out clients without a known address where the application has one that may be theirs: one that no other client
 * takes, and any for a client whose address comes from elsewhere in the project.
 */
export function withoutExplained(
  { problems, uses }: ProjectReading,
  consumers: readonly Consumer[],
  files: Files,
): ReadingProblem[] {
  if (!problems.some(({ client }) => client)) return problems;
  const rootOf = appRoots(files);
  return problems.filter(({ client, place: { file } }) => {
    const mayBeTheirs = (use: Use) => (client === 'given' || use.library === null) && aboutOf(use).isAddress;
    const around = consumers.filter(({ folder }) => isWithin(file, folder));
    const known = [
      ...uses.filter(({ place }) => rootOf(place.file) === rootOf(file)),
      ...around.flatMap((consumer) => consumer.uses),
    ];
    return !client || !(known.some(mayBeTheirs) || around.some(isGivenAddress));
  });
}

/** A variable that no code is known to read holds an address. */
function isGivenAddress({ uses, unread, stacks }: Consumer): boolean {
  const isAddress = (name: string) => /^(?:URL|HOST|SENTINELS|CLUSTER_NODES)$/.test(meaningOf(name)?.setting ?? '');
  return (
    unread.some(({ name }) => isAddress(name)) ||
    (uses.length === 0 && stacks.some((layers) => layers.some(({ values }) => Object.keys(values).some(isAddress))))
  );
}
