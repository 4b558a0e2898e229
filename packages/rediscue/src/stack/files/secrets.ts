import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { layout } from '../layout.ts';
import { unusable } from './unusable.ts';

/** The users of every member. `users.ts` has their rights. */
export const userNames = ['app', 'replication', 'sentinel', 'metrics', 'admin', 'supervisor'] as const;
export type UserName = (typeof userNames)[number];

/** Passwords by user. They are only in memory and in `secrets.json`. */
export type Secrets = Readonly<Record<UserName, string>>;

/** The passwords of a stack. Throws `stack/unreadable` when there are none. */
export async function secretsOf(folder: string): Promise<Secrets> {
  const file = layout(folder).secrets;
  const secrets = parseSecrets(
    file,
    await readFile(file, 'utf8').catch((error: Error) => {
      throw unusable(file, error);
    }),
  );
  const missing = userNames.find((name) => secrets[name] === undefined);
  if (missing !== undefined) throw unusable(file, `it has no password for ${missing}`);
  return secrets as Secrets;
}

/** Whether each user has a password in the file. */
export const hasSecrets = (folder: string): Promise<boolean> =>
  secretsOf(folder).then(
    () => true,
    () => false,
  );

/** The existing passwords, and new ones for users without one. */
export async function withNewSecrets(folder: string): Promise<Secrets> {
  const file = layout(folder).secrets;
  const text = await readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return '{}';
    throw unusable(file, error);
  });
  const existing = parseSecrets(file, text);
  return Object.fromEntries(userNames.map((name) => [name, existing[name] ?? newSecret()])) as Secrets;
}

/** 32 random bytes as letters and digits, which need no quoting in URLs, shells, YAML, redis.conf and ACL rules. */
export const newSecret = (): string => randomBytes(32).toString('hex');

function parseSecrets(file: string, text: string): Partial<Secrets> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    // The parser's own message would quote the text.
    throw unusable(file, "it isn't valid JSON");
  }
  const isValid =
    typeof value === 'object' &&
    value !== null &&
    Object.values(value).every((each) => typeof each === 'string' && /^[\w-]{16,}$/.test(each));
  if (!isValid) throw unusable(file, "it isn't a list of passwords");
  return value as Partial<Secrets>;
}
