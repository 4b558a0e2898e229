import { createHash, randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { rememberSecret } from '../../common/secrets/known-secrets.ts';
import { readSecretFile } from '../../config/secret-file.ts';
import type { Credentials, Target } from '../../redis/target/index.ts';
import { runErrors } from '../contract/errors.ts';
import { writePrivately } from './private-file.ts';

/**
 * Where a new password comes from: made here, what the application has now, what the project's files give the server,
 * or a file of the person.
 */
export const PasswordSource = z.union([z.enum(['made', 'own', 'server']), z.object({ file: z.string() })]);
export type PasswordSource = z.infer<typeof PasswordSource>;

/** What `Tools` has of a run. */
interface Run {
  folder: string;
  project: string;
  target: Target;
}

const prefix = 'password-';

/** Where a run keeps the new password of a user. */
export const passwordFileOf = (folder: string, user: string): string =>
  join(folder, `${prefix}${encodeURIComponent(user)}`);

/**
 * The new password of a user. The first call chooses it. Later calls get the same one, also after an interruption. It
 * is only in a file that nobody else can read.
 */
export function newPassword({ folder, project, target }: Run, user: string, source: PasswordSource): string {
  const file = passwordFileOf(folder, user);
  if (!existsSync(file)) writePrivately(folder, basename(file), chosen(source, project, target.credentials));
  const password = readFileSync(file, 'utf8');
  rememberSecret(password);
  return password;
}

/** Letters and digits need no quotes in URLs, shells, YAML and redis.conf. */
export const makePassword = (): string => randomBytes(32).toString('hex');

function chosen(source: PasswordSource, project: string, { password }: Credentials): string {
  if (source === 'made') return makePassword();
  if (source === 'server')
    throw runErrors.notPossible({ why: "the project's files no longer have the server's password", instead: null });
  if (source !== 'own') return readSecretFile(source.file, project);
  if (!password) throw runErrors.notPossible({ why: 'the application has no password', instead: null });
  return password;
}

/** The users whose passwords a run has changed, or was about to change, with the new ones. */
export const newCredentials = (folder: string): Credentials[] =>
  (folder === '' ? [] : readdirSync(folder)).flatMap((name) => {
    if (!name.startsWith(prefix)) return [];
    const password = readFileSync(join(folder, name), 'utf8');
    rememberSecret(password);
    return [{ username: decodeURIComponent(name.slice(prefix.length)), password }];
  });

const startFile = 'default-password';

/** Keeps the password that a start gives the default user, and returns the first one. Empty: that user stays open. */
export function keepStartPassword(folder: string, password: string): string {
  if (startLogin(folder) === null) writePrivately(folder, startFile, password);
  return startLogin(folder)?.password ?? '';
}

/** The default user of a server that this run has started, whose app's user may not administer it. */
export function startLogin(folder: string): (Credentials & { file: string }) | null {
  const file = join(folder, startFile);
  if (folder === '' || !existsSync(file)) return null;
  const password = readFileSync(file, 'utf8') || null;
  if (password !== null) rememberSecret(password);
  return { username: null, password, file };
}

/** Users whose passwords are known here, each once. */
export const knownPasswords = ({ credentials, admin }: Target): { user: string; password: string }[] => {
  const known = [credentials, admin].flatMap((each) =>
    each?.password ? [{ user: each.username ?? 'default', password: each.password }] : [],
  );
  return known.filter(({ user }, index) => known.findIndex((other) => other.user === user) === index);
};

/** As `ACL GETUSER` shows it. */
export const hashOf = (password: string): string => createHash('sha256').update(password).digest('hex');

/**
 * Commands by hand that use `$NEW_PASSWORD`, in one line that asks for it first: an empty one would open the server to
 * everybody, and a second line would be taken for the password.
 */
export const askingPassword = (...commands: string[]): string =>
  ["printf 'NEW_PASSWORD: '", 'read -rs NEW_PASSWORD', '[ "$NEW_PASSWORD" ]', ...commands].join(' && ');

const oldPasswords = 'old-passwords.json';

/**
 * The passwords that were known here before the run changed any. After an interruption, the files of the project may
 * have the new ones.
 */
export function passwordsBefore({ folder, target }: Run): { user: string; password: string }[] {
  if (!existsSync(join(folder, oldPasswords)))
    writePrivately(folder, oldPasswords, JSON.stringify(knownPasswords(target)));
  return keptPasswords(folder);
}

/** The same, if a step has kept them. */
export function keptPasswords(folder: string): { user: string; password: string }[] {
  if (folder === '' || !existsSync(join(folder, oldPasswords))) return [];
  const known: { user: string; password: string }[] = JSON.parse(readFileSync(join(folder, oldPasswords), 'utf8'));
  for (const { password } of known) rememberSecret(password);
  return known;
}
