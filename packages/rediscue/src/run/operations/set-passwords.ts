import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { z } from 'zod';
import { namedFields, RedisError } from '../../redis/index.ts';
import { runErrors } from '../contract/errors.ts';
import { hideSecrets, reportExposure } from '../passwords/files/hide-secrets.ts';
import { commitWarnings, commitWarningText, configInProject, takesNoPassword } from '../passwords/files/in-git.ts';
import { passwordsInFiles } from '../passwords/files/index.ts';
import { askedDuring, saveOrEdit, unsavedText } from '../passwords/rotation/saved-by-hand.ts';
import { followerOf, savePasswords } from '../passwords/save.ts';
import { defineOperation, losesNothing } from '../plan/operation.ts';
import { noteStart } from '../saving/arguments.ts';
import { isInGroup } from '../saving/save.ts';
import { replacedAhead, usersUnsavedAhead } from '../saving/users.ts';
import { redisCliWithPassword } from '../servers/by-hand.ts';
import { askingPassword, hashOf, newPassword, PasswordSource, passwordFileOf } from '../servers/credentials.ts';
import { writePrivately } from '../servers/private-file.ts';
import { type RunServer, refusalIn, textsOf } from '../servers/server.ts';
import type { Tools } from '../servers/tools.ts';
import { inTransaction } from '../servers/transaction.ts';
import { saveMark } from '../servers/user-connections.ts';

const Input = z.object({
  server: z.string(),
  /** Null: all that the server has by then, as an attacker may make another one at any time. */
  users: z.array(z.string()).min(1).nullable(),
  /** `stay`: the old passwords are valid, too. `go`: only the new one is. */
  old: z.enum(['stay', 'go']),
  source: PasswordSource,
  /** Servers whose file belongs to the project: another step writes the password into it. */
  savedInProject: z.array(z.string()).exactOptional(),
});
type Input = z.infer<typeof Input>;

const answerMs = 30_000;

/** What a user can log in with. `isOpen`: anything. */
interface UserPasswords {
  name: string;
  hashes: string[];
  isOpen: boolean;
}

/** What an undo sets again on one server. Users keep their rights. */
interface Saved {
  users: UserPasswords[];
  requirepass: string;
  masterauth: string;
}

/** Gives users of one server new passwords, and replication the one of its user. Their rights stay as they are. */
export const setPasswords = defineOperation('set-passwords', Input, {
  describe: ({ server, users, old }) => ({
    title:
      old === 'stay'
        ? `Accept a new password of ${listed(users)} on ${server}, beside the old one`
        : `Accept only a new password of ${listed(users)} on ${server}`,
    changes: [],
    effect: old === 'stay' ? 'safe' : 'disruptive',
    undo: 'Accept the passwords that are valid now',
    commands: [
      askingPassword(
        ...(users ?? ['default']).map((user) =>
          redisCliWithPassword(server, '>', 'ACL', 'SETUSER', user, ...(old === 'stay' ? [] : ['resetpass'])),
        ),
      ),
    ],
    seconds: 1,
  }),
  // A replica that this would let in again may have the only copy: its runbooks call `refuseLockedOutCopies`.
  loses: losesNothing,
  observe: async ({ server, users, old, source }, tools) => {
    const at = await tools.server(server);
    const names = await namesOf(at, users);
    for (const name of names) {
      const { hashes, isOpen } = await passwordsOf(at, name);
      const isNew = hashes.includes(hashOf(newPassword(tools, name, source)));
      if (isOpen || !isNew || (old === 'go' && hashes.length > 1)) return { is: 'before' };
    }
    const follower = await followerOf(at, names);
    const hasNew = follower === null || (await at.setting('masterauth')) === newPassword(tools, follower, source);
    return { is: hasNew ? 'after' : 'before' };
  },
  // The users may have been changed, and not be saved yet.
  isRepeatable: true,
  save: async (input, tools) => {
    const at = await tools.server(input.server);
    const saved: Saved = {
      users: await Promise.all((await namesOf(at, input.users)).map((name) => passwordsOf(at, name))),
      requirepass: (await at.setting('requirepass')) ?? '',
      masterauth: (await at.setting('masterauth')) ?? '',
    };
    writePrivately(tools.folder, savedAs(input), JSON.stringify(saved));
    return null;
  },
  do: async (input, tools) => {
    const { server, users, old, source } = input;
    const at = await tools.server(server);
    const names = await namesOf(at, users);
    await noteStart(at, tools.folder);
    for (const name of names) {
      const password = newPassword(tools, name, source);
      const { hashes } = await passwordsOf(at, name);
      const others = old === 'stay' ? hashes.filter((hash) => hash !== hashOf(password)) : [];
      await setHashes(at, name, [hashOf(password), ...others], name === 'default' ? password : null);
    }
    const follower = await followerOf(at, names);
    if (follower !== null) await at.call('CONFIG', 'SET', 'masterauth', newPassword(tools, follower, source));
    // A rotation needs the mark. A server that lists no clients can take a first password all the same.
    await saveMark(tools.folder, at).catch((error: unknown) => {
      if (old === 'stay' || refusalIn(error) === '') throw error;
    });
    const [first = '', ...more] = names;
    const file = more.length === 0 ? passwordFileOf(tools.folder, first) : tools.folder;
    const where = source === 'made' ? `. The new one is in ${relative(tools.project, file)}` : '';
    const { text, edits, warning, isLeftToProject } = await saveOrEdit(
      at,
      { ...input, users: names },
      tools,
      old === 'go',
    );
    const unsaved = unsavedText(edits.filter(({ has }) => old === 'go' || has !== 'both'));
    // The project's file gets only the new one.
    const until = isLeftToProject && old === 'stay' ? ', the old one until it restarts' : text;
    const files = await filesWithPassword(at, input, tools);
    const inImages = await hideSecrets(files, tools);
    const exposure = reportExposure(
      inImages,
      await commitWarningText(files, tools),
      readSaved(input, tools).requirepass === '',
    );
    return {
      text: `${old === 'stay' ? 'both are' : 'only the new one is'} valid${until}${where}`,
      unsaved: [unsaved && `A restart undoes this: ${unsaved}`, exposure.unsaved].filter(Boolean).join(' ') || null,
      warning: [warning, exposure.warning].filter(Boolean).join(' ') || null,
    };
  },
  foresee: async (input, tools, way) => {
    if (input.savedInProject?.includes(input.server)) return [];
    const at = await tools.server(input.server);
    if (way === 'undo') return usersUnsavedAhead(at, input.users);
    return [
      ...(await replacedAhead(at, input.users)),
      ...(await commitWarnings(await filesWithPassword(at, input, tools), tools)),
    ];
  },
  ownServers: ({ server }) => [server],
  undo: async (input, tools) => {
    const at = await tools.server(input.server);
    const { users, requirepass, masterauth } = readSaved(input, tools);
    // Users that somebody has deleted since stay deleted.
    const present = await at.list('ACL', 'USERS');
    const changed = users.filter(({ name }) => present.includes(name));
    await refuseLockout(at, changed, input.source, tools);
    await noteStart(at, tools.folder);
    for (const { name, hashes, isOpen } of changed)
      await setHashes(at, name, isOpen ? null : hashes, name === 'default' ? requirepass : null);
    if (masterauth !== (await at.setting('masterauth'))) await at.call('CONFIG', 'SET', 'masterauth', masterauth);
    // Other steps take care of files that the project or a person has changed.
    const isOurs = !input.savedInProject?.includes(at.name) && askedDuring(tools.folder, at.name) === null;
    const { text, unsaved } = await savePasswords(
      at,
      changed.map(({ name }) => name),
      tools,
      isOurs && input.old === 'go',
    );
    const file = unsaved.find(({ name }) => name !== 'masterauth' && isOurs)?.file;
    return {
      text: `the old passwords are valid again${isOurs ? text : ''}`,
      unsaved: file === undefined ? null : `${at.name} can't save the old password. Put it back into ${file}.`,
    };
  },
});

/** Users are saved with hashes. Only `requirepass` and `masterauth` are plain text. */
async function filesWithPassword(at: RunServer, input: Input, tools: Tools): Promise<string[]> {
  const { server, users, savedInProject } = input;
  const files = savedInProject?.includes(server) ? [] : await configInProject(at, tools);
  // At a failover, a Sentinel lets the server write all its settings.
  if ((await takesNoPassword(files[0], tools)) && !(await isInGroup(at))) return [];
  if (files.length === 0 || users === null || users.includes('default')) return files;
  return (await followerOf(at, users)) === null ? [] : files;
}

const savedAs = ({ server, old }: Input): string => `users-${encodeURIComponent(server)}-${old}.json`;

const readSaved = (input: Input, { folder }: Tools): Saved =>
  JSON.parse(readFileSync(join(folder, savedAs(input)), 'utf8'));

/** `app`, `app and metrics`, `5 users`. */
const listed = (users: readonly string[] | null): string =>
  users === null || users.length > 2
    ? `${users?.length ?? 'all'} users`
    : users.map((user) => (user === 'default' ? 'the default user' : user)).join(' and ');

const namesOf = async (at: RunServer, users: readonly string[] | null): Promise<readonly string[]> =>
  users ?? (await at.list('ACL', 'USERS'));

async function passwordsOf(at: RunServer, name: string): Promise<UserPasswords> {
  const user = namedFields(await at.call('ACL', 'GETUSER', name));
  if (user === undefined)
    throw runErrors.notPossible({
      why: `${at.name} has no user ${name}`,
      instead: 'See its users: redis-cli ACL LIST',
    });
  const isOpen = textsOf(user.get('flags')).includes('nopass');
  return { name, hashes: textsOf(user.get('passwords')), isOpen };
}

/**
 * Throws if the old passwords would lock somebody out: a later one is valid by now, or the application still has the
 * new one, as its file was edited since and stays.
 */
async function refuseLockout(
  at: RunServer,
  before: readonly UserPasswords[],
  source: PasswordSource,
  tools: Tools,
): Promise<void> {
  // The application's own password was in its files before, too.
  const inFiles = source === 'own' ? [] : await passwordsInFiles(tools.project, tools.target);
  for (const old of before) {
    const now = await passwordsOf(at, old.name);
    if (now.isOpen === old.isOpen && now.hashes.join() === old.hashes.join()) continue;
    const password = newPassword(tools, old.name, source);
    const isValid = now.hashes.includes(hashOf(password));
    if (isValid && (old.hashes.includes(hashOf(password)) || inFiles.every((each) => each.password !== password)))
      continue;
    throw runErrors.notPossible({
      why: isValid
        ? `the application still has the new password, so ${at.name} keeps it. Change its files by hand, and undo again`
        : `somebody has changed the password of ${old.name} on ${at.name} since`,
      instead: null,
    });
  }
}

/**
 * Sets what a user logs in with; null: anything. For the default user, `requirepass` says the same in redis.conf, and
 * has to be right, too. Setting it makes all other passwords invalid, so nobody may come in between.
 */
async function setHashes(
  at: RunServer,
  name: string,
  hashes: readonly string[] | null,
  requirepass: string | null,
): Promise<void> {
  const rules = ['resetpass', ...(hashes?.map((hash) => `#${hash}`) ?? ['nopass'])];
  const commands = [
    ...(requirepass === null ? [] : [['CONFIG', 'SET', 'requirepass', requirepass]]),
    ['ACL', 'SETUSER', name, ...rules],
  ];
  const replies = await inTransaction((all) => at.connection.pipeline(all, { timeoutMs: answerMs }), commands);
  const refused = [replies].flat().find((reply) => reply instanceof RedisError);
  if (refused instanceof RedisError)
    throw runErrors.refused({ server: at.name, command: 'ACL SETUSER', reply: refused.text });
}
