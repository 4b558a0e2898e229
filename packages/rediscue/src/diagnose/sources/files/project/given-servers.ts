import type { ConsumerFact } from '../../../../facts/index.ts';
import type { Program } from '../reading.ts';
import { matters } from './effective-layers.ts';
import { subjectOf } from './program-fact.ts';

/** The host of an address, or of a host alone. */
export const hostIn = (value: string): string | undefined =>
  /^(?:(?:redis|valkey)s?:\/\/(?:[^@/]*@)?)?([\w.-]+)(?::\d+)?(?:[/?].*)?$/i.exec(value.trim())?.[1]?.toLowerCase();

/** The variables of a program that name a server which its project starts, whether its code reads them or not. */
export function givenServers(program: Program | null, servers: Iterable<Program>): NonNullable<ConsumerFact['given']> {
  if (program === null) return [];
  const near = [...servers].filter(({ group }) => group === program.group);
  const given = program.layers.flatMap(({ variables }) => variables);
  const isAddress = ({ name, value }: (typeof given)[number]) =>
    matters(name) || /^(?:redis|valkey)s?:\/\//i.test(value ?? '');
  return given.filter(isAddress).flatMap(({ name, value, place }) => {
    const host = hostIn(value ?? '');
    const named = near.filter(({ reachedAs }) => reachedAs.some((each) => each.toLowerCase() === host));
    return named.length === 0 ? [] : [{ name, place, programs: [...new Set(named.map(subjectOf))] }];
  });
}
