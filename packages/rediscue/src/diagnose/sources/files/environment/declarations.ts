import { buildTarget, type Parts, type Problem, type Target } from '../../../../redis/target/index.ts';
import { completed, disabledProblem, withAdmin } from './complete.ts';
import { formsOf, partsOfGroup } from './forms.ts';
import type { Scope } from './layers.ts';
import { type Group, groupsOf } from './names.ts';
import { type Reader, readerOf, tlsFilesOf } from './read-group.ts';
import { isSameServer } from './same-server.ts';

/** A Redis that an environment declares for one use. */
export interface Declaration {
  use: string | null;
  target: Target;
  /** Names of all variables that may have a part in it. */
  variables: readonly string[];
}

/** Everything that an environment declares, by use, and within a use by precedence. */
export function declarationsIn(scope: Scope): Declaration[] {
  const readers = groupsOf(scope.environment).map((group) => readerOf(group, scope.environment, scope.sourceOf));
  return readers.flatMap((reader) => {
    const base = baseOf(reader.group, readers);
    const variables = [...new Set([reader, ...(base ? [base] : [])].flatMap(({ group }) => [...group.names.values()]))];
    return formsOf(reader).map((parts) => ({
      use: reader.group.use,
      target: targetOf(parts, reader, base, scope),
      variables,
    }));
  });
}

function baseOf(group: Group, readers: readonly Reader[]): Reader | undefined {
  return readers.find((reader) => reader.group.use === null && reader.group.flavour === group.flavour);
}

const nameIn = (reference: string): string => /[A-Za-z_][A-Za-z0-9_]*/.exec(reference)?.[0] ?? reference;

/** Kubernetes leaves `$(NAME)` as it is where NAME isn't set before: the text itself is sent. */
const isKept = (reference: string): boolean => reference.startsWith('$(');

/**
 * The format expands references to unset variables to nothing, so they aren't literal text. An empty database number is
 * harmless.
 */
function withUnset(parts: Parts, unset: ReadonlySet<string>): Parts {
  const isUnset = (entry: Problem) =>
    entry.kind === 'unexpanded-variable' &&
    entry.place !== null &&
    entry.text !== null &&
    !isKept(entry.text) &&
    unset.has(nameIn(entry.text));
  const about = new Set(parts.problems.filter(isUnset).map(({ part }) => part));
  if (about.size === 0) return parts;
  const problems = parts.problems.map(
    (entry): Problem =>
      isUnset(entry)
        ? {
            ...entry,
            kind: 'unset-variable',
            reason:
              `${nameIn(entry.text ?? '')} is set neither in the environment nor in the file, so the ${entry.part} ` +
              'is left empty',
            tolerated: entry.part === 'database',
          }
        : entry,
  );
  return {
    ...parts,
    problems,
    password: about.has('password') ? null : parts.password,
    username: about.has('username') ? null : parts.username,
  };
}

function targetOf(parts: Parts, reader: Reader, base: Reader | undefined, scope: Scope): Target {
  let whole = completed(parts, reader);
  // The application's one login serves a use only on the very same server.
  if (base && base !== reader) {
    const baseParts = partsOfGroup(base);
    // Without a server of its own, it also applies to the variables that are named after Redis.
    const isNamed = reader.group.names.values().some((name) => /redis|valkey/i.test(name));
    if (baseParts === null ? isNamed : isSameServer(baseParts, whole)) whole = completed(whole, base);
    else whole = { ...whole, tls: { ...tlsFilesOf(base), ...whole.tls } };
  }
  whole = withUnset(whole, scope.unset);
  const off = disabledProblem(reader) ?? (base ? disabledProblem(base) : null);
  return withAdmin(
    buildTarget(off ? { ...whole, problems: [...whole.problems, off] } : whole),
    scope.environment,
    scope.sourceOf,
  );
}
