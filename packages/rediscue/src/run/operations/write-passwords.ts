import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { bytesOf } from '../../common/files/bytes-of.ts';
import { changeFile } from '../../common/files/change-file.ts';
import { keepOwner } from '../../common/os/file-owner.ts';
import { listed } from '../../diagnose/judge/causes/declared/server.ts';
import { runErrors } from '../contract/errors.ts';
import { SharedServer, serverPassword } from '../passwords/files/clients.ts';
import { hideSecrets, reportExposure } from '../passwords/files/hide-secrets.ts';
import { commitWarnings, commitWarningText } from '../passwords/files/in-git.ts';
import { filesWith, othersText, passwordsInFiles } from '../passwords/files/index.ts';
import { refuseTracked } from '../passwords/files/out-of-git.ts';
import { defineOperation, losesNothing, type State } from '../plan/operation.ts';
import { newPassword, PasswordSource, passwordFileOf, passwordsBefore } from '../servers/credentials.ts';
import { writePrivately } from '../servers/private-file.ts';
import type { Tools } from '../servers/tools.ts';

const Place = z.object({ file: z.string(), lines: z.array(z.number()) });
const Input = z.object({
  /** Where the passwords are, for the plan. */
  places: z.array(Place).min(1),
  /** Files among them that get a reference to a variable, and no password. */
  referring: z.array(z.string()).exactOptional(),
  /** Lines with the same text that are for something else, and stay. */
  others: z.array(Place).exactOptional(),
  /** Files that are left to a person. The plan says so, and the run exits with 1. */
  staying: z.array(z.string()).exactOptional(),
  /** Addresses of the servers of the group, beside those that the target names. */
  servers: z.array(z.string()).exactOptional(),
  shared: SharedServer.exactOptional(),
  /** Sentences that say what is left to a person. */
  remarks: z.array(z.string()).exactOptional(),
  /** New variables that the application may not read. */
  guessed: z.array(z.string()).exactOptional(),
  /** The application had no password. */
  isFirst: z.boolean(),
  /** Null: the password is taken out. */
  source: PasswordSource.nullable(),
  /** Lets the application read the files again. Null: a person does that. */
  restart: z.string().nullable(),
  /** Whose passwords change. Null: those of all users that are known. */
  users: z.array(z.string()).nullable().default(null),
});
type Input = z.infer<typeof Input>;

/** Writes the new passwords of a run into the project's files. */
export const writePasswords = defineOperation('write-passwords', Input, {
  describe: ({ places, isFirst, source, restart, referring = [] }) => ({
    title:
      `${source === null ? 'Remove the password from' : 'Write the new password to'} ${placesText(places)}` +
      `${restart === null ? '' : ', and restart the application'}`,
    changes: places.map(({ file, lines }) => ({
      what: `${file}, line ${lines.join(', ')}`,
      from: isFirst ? 'no password' : 'the old password',
      to: source === null ? 'no password' : 'the new one',
      ...(referring.includes(file) && { to: 'a variable' }),
      ...(isIgnoreFile(file) && { from: null, to: 'the env file' }),
    })),
    effect: restart === null ? 'safe' : 'disruptive',
    undo:
      `Write the old ${places.length === 1 ? 'file' : 'files'} again` +
      `${restart === null ? '' : ', and restart the application'}`,
    commands: restart === null ? [] : [restart],
    seconds: restart === null ? 1 : 10,
  }),
  loses: losesNothing,
  observe: async (_, tools) => {
    const states = savedFiles(tools)
      .filter(({ file }) => !isIgnoreFile(file))
      .map(({ file, before, after }): State => {
        const now = contentOf(join(tools.project, file));
        if (now.equals(after)) return { is: 'after' };
        return now.equals(before) ? { is: 'before' } : { is: 'changed', what: `${file} was changed meanwhile` };
      });
    const isDone = states.length > 0 && states.every(({ is }) => is === 'after');
    return states.find(({ is }) => is === 'changed') ?? { is: isDone ? 'after' : 'before' };
  },
  // A part of the files may have been changed, or the application not restarted.
  isRepeatable: true,
  save: async ({ source, users, servers = [], shared, staying = [] }, tools) => {
    const declared = source === 'server' && shared ? await serverPassword(tools.project, shared) : null;
    if (declared !== null) writePrivately(tools.folder, basename(passwordFileOf(tools.folder, 'default')), declared);
    const changes = passwordsOf(tools, users).map(({ user, password }) => ({
      user,
      old: password,
      next: source === null ? null : newPassword(tools, user, source),
    }));
    const found = await filesWith(changes, tools.project, { target: tools.target, servers }, shared, tools);
    const files = found.files.filter(({ file }) => !staying.includes(file));
    refuseTracked(files);
    for (const [index, { file, before, after }] of files.entries()) {
      if (!existsSync(join(tools.project, file))) writePrivately(tools.folder, `file-${index}.new`, '');
      writePrivately(tools.folder, `file-${index}.before`, before);
      writePrivately(tools.folder, `file-${index}.after`, after);
    }
    writePrivately(tools.folder, list, JSON.stringify(files.map(({ file }) => file)));
    return null;
  },
  // If the step makes git ignore a file, only its result can say what is still exposed.
  foresee: async (input, tools, way) =>
    way === 'do' && !input.places.some(({ file }) => isIgnoreFile(file))
      ? commitWarnings(filesWithPassword(input), tools)
      : [],
  do: async (input, tools) => {
    const { source, restart, others = [], remarks = [] } = input;
    for (const { file, before, after } of savedFiles(tools)) write(tools, file, before, after);
    // The restart may build an image.
    const inImages = await hideSecrets(filesWithPassword(input), tools);
    await restarted(restart, tools);
    const files = savedFiles(tools).flatMap(({ file }) => (isIgnoreFile(file) ? [] : file));
    const have = files.length > 1 ? 'have' : 'has';
    const todo = restart === null ? '. Restart your application, so that it reads the file again' : '';
    const left = others.length === 0 ? '' : `. ${othersText(others)}`;
    const more = remarks.length === 0 ? '' : `. ${remarks.join(' ')}`;
    return {
      text: `${listed(files)} ${have} ${source === null ? 'no' : 'the new'} password${todo}${left}${more}`,
      ...reportExposure(inImages, await commitWarningText(filesWithPassword(input), tools), input.isFirst),
    };
  },
  check: async ({ source, users, staying = [] }, tools) => {
    const old = (source === 'own' ? [] : passwordsOf(tools, users)).map(({ password }) => password);
    const inFiles = await passwordsInFiles(tools.project, tools.target);
    const left = inFiles.find(({ password }) => password !== null && old.includes(password));
    const advice = 'Change it by hand, and continue';
    if (left !== undefined) return { fault: `${left.application} still has the old password`, advice };
    if (source === null || inFiles.length === 0 || staying.length > 0) return null;
    const own = tools.target.credentials.username ?? 'default';
    if (users?.includes(own) === false) return null;
    const next = newPassword(tools, own, source);
    const isRead = inFiles.some(({ password }) => password === next);
    return isRead ? null : { fault: 'the application does not get the new password from there', advice };
  },
  undo: async ({ restart }, tools) => {
    // A .gitignore that was edited since keeps its rule, which does no harm.
    const files = savedFiles(tools).filter(
      ({ file, after }) => !isIgnoreFile(file) || contentOf(join(tools.project, file)).equals(after),
    );
    for (const { file, before, after, isNew } of files.toReversed()) {
      write(tools, file, after, before);
      if (isNew) rmSync(join(tools.project, file), { force: true });
    }
    await restarted(restart, tools);
    return `${files.map(({ file }) => file).join(' and ')} ${files.length === 1 ? 'is' : 'are'} as before`;
  },
});

const list = 'files.json';
const restartMs = 300_000;

function placesText(places: Input['places']): string {
  const files = places.flatMap(({ file }) => (isIgnoreFile(file) ? [] : file));
  return files.length > 2 ? `${files.length} files` : files.join(' and ');
}

const filesWithPassword = ({ source, places, referring = [] }: Input): string[] =>
  source === null ? [] : places.map(({ file }) => file).filter((file) => !referring.includes(file));

/** Those that were known before the run, and the application's user, who may have had none. */
function passwordsOf(tools: Tools, users: Input['users']): { user: string; password: string | null }[] {
  const known = passwordsBefore(tools);
  const own = tools.target.credentials.username ?? 'default';
  const all = known.some(({ user }) => user === own) ? known : [{ user: own, password: null }, ...known];
  return all.filter(({ user }) => users === null || users.includes(user));
}

const savedFiles = ({ folder }: Tools): { file: string; before: Buffer; after: Buffer; isNew: boolean }[] => {
  if (!existsSync(join(folder, list))) return [];
  const files: string[] = JSON.parse(readFileSync(join(folder, list), 'utf8'));
  return files.map((file, index) => ({
    file,
    before: readFileSync(join(folder, `file-${index}.before`)),
    after: readFileSync(join(folder, `file-${index}.after`)),
    isNew: existsSync(join(folder, `file-${index}.new`)),
  }));
};

async function restarted(command: string | null, tools: Tools): Promise<void> {
  if (command === null) return;
  const { status } = await tools.program(['sh', '-c', command], { timeoutMs: restartMs });
  if (status !== 0) throw runErrors.failed({ program: command, why: `it ended with status ${status}` });
}

const contentOf = (path: string): Buffer => bytesOf(path) ?? Buffer.alloc(0);
const isIgnoreFile = (file: string): boolean => basename(file) === '.gitignore';

/** Changes a file, unless it has been changed already. */
function write({ project }: Tools, file: string, before: Buffer, after: Buffer): void {
  const path = join(project, file);
  if (contentOf(path).equals(after)) return;
  if (before.length === 0 && !existsSync(path)) {
    writeFileSync(path, '', { flag: 'wx', mode: isIgnoreFile(file) ? 0o644 : 0o600 });
    keepOwner(path);
  }
  const why = changeFile(path, before, after);
  if (why !== null) throw runErrors.notWritten({ file, why });
}
