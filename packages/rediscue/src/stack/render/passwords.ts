import { newSecret, userNames } from '../files/secrets.ts';
import type { Deployment } from './deployment.ts';
import type { RenderedFile, SecretReader } from './format.ts';
import { digest } from './write/plan.ts';

/** Users with a password. `supervisor` only exists for `rediscue up`. */
const usersOf = (hasProxy: boolean): string[] => [
  ...userNames.filter((name) => name !== 'supervisor'),
  ...(hasProxy ? ['proxy'] : []),
];

/** The files in `secrets/` that a member reads. A Sentinel reads all. */
export function secretFilesOf(
  { passwords, proxy }: Pick<Deployment, 'passwords' | 'proxy'>,
  member: 'node' | 'sentinel' | 'proxy' = 'sentinel',
): string[] {
  const users = member === 'proxy' ? ['proxy'] : usersOf(proxy && member === 'sentinel');
  return [...users, ...passwords.previous.filter((name) => users.includes(name)).map((name) => `${name}.previous`)];
}

export const secretsIgnored: RenderedFile = { path: 'secrets/.gitignore', text: '*\n' };

/** A new password for each user, in its own file. Existing files stay: see `RenderedFile.secret`. */
export const passwordFiles = ({ proxy }: Pick<Deployment, 'proxy'>): RenderedFile[] =>
  usersOf(proxy).map((name) => ({ path: `secrets/${name}`, text: newSecret(), secret: true }));

/** Beside the passwords, so that git ignores it, and a fresh clone has neither. */
const checksumsPath = 'secrets/.checksums';

export interface PasswordChanges {
  /** Users whose old password is in `secrets/USER.previous`. */
  previous: string[];
  /** Users with a new password, whose last rendered one is no longer accepted. */
  revoked: string[];
  /** Whether any of the files differs from the last rendering. */
  isChanged: boolean;
  /** There is no trace of any password: a new folder, or a fresh clone. */
  isEmpty: boolean;
}

/**
 * Compares the passwords in an output folder with those that were last rendered there. `keepsProxy`: the stack had a
 * proxy, and still has one.
 */
export function passwordChanges(existing: SecretReader, keepsProxy: boolean): PasswordChanges {
  const secretNames = usersOf(keepsProxy);
  const present = (file: string) => checksumOf(existing(`secrets/${file}`));
  const previous = secretNames.filter((name) => present(`${name}.previous`) !== null);
  const record = existing(checksumsPath);
  if (record === null) {
    // Without checksums, only a deleted file shows a change.
    const missing = secretNames.filter((name) => present(name) === null);
    const revoked = missing.filter((name) => !previous.includes(name));
    const isEmpty = revoked.length === secretNames.length;
    return { previous, revoked, isChanged: missing.length + previous.length > 0, isEmpty };
  }
  const recorded = new Map(record.split('\n').map((line) => line.split(' ') as [string, string]));
  const differs = (file: string) => present(file) !== (recorded.get(file) ?? null);
  return {
    previous,
    revoked: secretNames.filter((name) => differs(name) && present(`${name}.previous`) !== recorded.get(name)),
    isChanged: secretNames.some((name) => differs(name) || differs(`${name}.previous`)),
    isEmpty: false,
  };
}

/** The checksums of the passwords, as they are after `files` have been written. */
export function checksumsFile(
  deployment: Deployment,
  files: readonly RenderedFile[],
  existing: SecretReader,
): RenderedFile {
  const lines = secretFilesOf(deployment).map((name) => {
    const path = `secrets/${name}`;
    return `${name} ${checksumOf(existing(path) ?? files.find((file) => file.path === path)?.text ?? null)}\n`;
  });
  return { path: checksumsPath, text: lines.join(''), secret: true, renewed: true, unlisted: true };
}

/** The start scripts only read the first line. */
const checksumOf = (text: string | null): string | null => (text === null ? null : digest(text.split('\n')[0] ?? ''));
