import type { ProjectTarget } from '../../run/diagnose/find-targets.ts';
import type { TimelineEvent } from '../store/tables/events.ts';
import type { PlannedServer } from './plan.ts';

interface DeclaredConnection {
  target: string;
  address: string;
  login: string;
}

/**
 * Notices when the project's files name another Redis or login. Secrets are compared here, and stored nowhere. The
 * first time, it only learns how they are.
 */
export class DeclaredChanges {
  #before: ReadonlyMap<string, DeclaredConnection> = new Map();

  update(found: readonly ProjectTarget[], planned: readonly PlannedServer[], at: number): TimelineEvent[] {
    const before = this.#before;
    const now = new Map(found.flatMap((each) => declaredIn(each)));
    this.#before = now;
    return [...now].flatMap(([source, { target, address, login }]) => {
      const old = before.get(source);
      if (old === undefined || (old.address === address && old.login === login)) return [];
      const group = planned.find(({ targets }) => targets.includes(target))?.subject.group;
      const details = old.address === address ? { what: 'login' } : { what: 'address', from: old.target, to: target };
      return [{ at, kind: 'application-changed', ...(group && { group }), details: { source, ...details } }];
    });
  }
}

/** By what a person calls it: `REDIS_URL in .env`. */
function declaredIn({ target: { fact, credentials } }: ProjectTarget): [source: string, DeclaredConnection][] {
  const files = fact.sources.flatMap(({ name, place }) =>
    place === null ? [] : [`${name ?? 'Redis'} in ${place.file}`],
  );
  const address = JSON.stringify([fact.kind, fact.addresses, fact.path, fact.database]);
  const login = JSON.stringify(credentials.source?.from ?? credentials);
  return files.length === 0 ? [] : [[[...new Set(files)].join(' and '), { target: fact.name, address, login }]];
}
