import type { UnreadLog } from '../apps/observed.ts';
import type { NotChecked } from '../shared.ts';

// Entries that a report looks for again get their `what` and their fields from here.

/** What wasn't checked, without the reason. */
export type Part = Omit<NotChecked, 'why'>;

export const appParts = { app: 'your app', connections: "your app's connections", redis: "your app's Redis" } as const;

export const isAboutApp = ({ what }: { what: string }): boolean => Object.values<string>(appParts).includes(what);

export const targetPart = (target: string): Part => ({ what: target, kind: 'target', target });

/** `how`: `from here`, `as web`, `with its password`. */
export const accessPart = (target: string, how: string): Part => ({
  what: `${target} ${how}`,
  kind: 'target-access',
  target,
});

export const logPart = (name: string): Part => ({ what: `the log of ${name}`, kind: 'log' });

/** A missing right hides the errors of all apps there. */
export const namespaceLogsPart = (name: string): Part => ({
  what: `the logs of the namespace ${name}`,
  kind: 'namespace-logs',
});

const unreadBecause: Readonly<Record<UnreadLog['why'], string>> = {
  unreadable: "your app may have logged errors there, but Rediscue can't read the file",
  'too-long': 'only its last 64 MiB were searched for errors',
  'lines-left-out': 'some lines that may be errors were not checked, because they were too many or too long',
};

export const unreadLogNote = ({ file, why }: UnreadLog): { what: string; why: string } => ({
  what: file,
  why: unreadBecause[why],
});

export const runningAppPart = 'your running app';

export const otherUserAdvice = (grant: string): string => `Use a user with ${grant} to check it`;

/** The short report names this one: a tick must not hide that the next `compose up` may lose keys. */
export const newContainerPart = 'whether a new container keeps the settings and keys';

/** Why a server of this machine wasn't checked, if root could check it. */
export const closedToUser = {
  password: 'it needs a password that only root can read',
  socket: "this user can't connect to its socket",
} as const;
