// Who can log in, and what each may do. The server itself says that.
import type { Redis } from 'ioredis';

export interface Access {
  /** The rules and password hashes of each user. */
  users: Readonly<Record<string, string>>;
  /** Which of the probes each user may run. */
  rights: Readonly<Record<string, readonly string[]>>;
}

/** One command for each kind of right. */
const probes = [
  'GET order:1',
  'SET order:1 paid',
  'GET private:1',
  'HSET cart:1 a 1',
  'PUBLISH news a',
  'KEYS *',
  'FLUSHALL',
  'CONFIG GET requirepass',
  'ACL SETUSER app',
  'SHUTDOWN',
];

/** Redis 6.2 can't try a command, so everybody has every right there, and only logins are compared. */
export async function rightsOf(redis: Redis, users: readonly string[]): Promise<Record<string, string[]>> {
  const mayRun = (user: string, probe: string) =>
    redis.call('ACL', 'DRYRUN', user, ...probe.split(' ')).then(
      (reply) => reply === 'OK',
      (error: Error) => /unknown subcommand/i.test(error.message),
    );
  const allowed = async (user: string) => {
    const answers = await Promise.all(probes.map((probe) => mayRun(user, probe)));
    return [user, probes.filter((_, index) => answers[index])] as const;
  };
  return Object.fromEntries(await Promise.all(users.map(allowed)));
}

const anybody = 'anybody without a password';

/** The rights of each user that is on, of each password, and of a stranger, on any of these servers. */
function holdersOf(servers: readonly Access[]): Map<string, Set<string>> {
  const holders = new Map([[anybody, new Set<string>()]]);
  for (const { users, rights } of servers)
    for (const [user, line] of Object.entries(users)) {
      const rules = line.split(' ');
      const passwords = rules.filter((rule) => rule.startsWith('#')).map((hash) => `the password ${hash.slice(0, 9)}`);
      const allowed = rules.includes('on') ? (rights[user] ?? []) : [];
      for (const holder of [`the user ${user}`, ...passwords, ...(rules.includes('nopass') ? [anybody] : [])])
        holders.set(holder, new Set([...(holders.get(holder) ?? []), ...allowed]));
    }
  return holders;
}

/** What somebody may do who could not before. A new user or a new password is nobody's yet. */
export function gainedRights(before: readonly Access[], after: readonly Access[]): string[] {
  const old = holdersOf(before);
  return [...holdersOf(after)].flatMap(([holder, rights]) => {
    const had = (right: string) => old.get(holder)?.has(right) !== false || old.get(anybody)?.has(right);
    const gained = [...rights].filter((right) => !had(right));
    return gained.length === 0 ? [] : `${holder} may now run ${gained.join(', ')}`;
  });
}
