import { join } from 'node:path';
import { bytesOf } from '../../common/files/bytes-of.ts';
import { unloadedUsers } from '../acl/drift.ts';
import { replacedLines, storingServer } from '../acl/storage.ts';
import { runErrors } from '../contract/errors.ts';
import type { Harm } from '../plan/operation.ts';
import { hashOf } from '../servers/credentials.ts';
import { writePrivately } from '../servers/private-file.ts';
import type { RunServer } from '../servers/server.ts';
import { canEdit, editLines } from './edit-lines.ts';
import { hasOurFiles } from './running-start.ts';
import { unsavedAhead } from './warnings.ts';

const replacedFile = 'replaced-users.txt';

const withHashes = (line: string): string =>
  line.replace(/ ([><])(\S*)/g, (_, sign, word) => ` ${sign === '>' ? '#' : '!'}${hashOf(word)}`);

/**
 * Saves these users in the server's ACL file. ACL SAVE would drop what only the file has: an edit that nobody has
 * loaded, or the users of another server. Then only their lines are changed. The run's `folder` keeps what is replaced.
 */
export async function saveAclFile(
  at: RunServer,
  users: readonly string[],
  file: string,
  folder: string,
): Promise<void> {
  const server = await storingServer(at);
  const others = (await unloadedUsers(server)).filter((name) => !users.includes(name));
  if (others.length > 0) await refuseUneditable(at, file, others);
  const lines = [...(await replacedLines(server))].flatMap(([user, line]) =>
    users.includes(user) ? `${at.name}: ${withHashes(line)}\n` : [],
  );
  if (folder !== '' && lines.length > 0) {
    const kept = bytesOf(join(folder, replacedFile))?.toString() ?? '';
    writePrivately(folder, replacedFile, kept + lines.filter((line) => !kept.includes(line)).join(''));
  }
  if (others.length === 0) return void (await at.call('ACL', 'SAVE'));
  const now = await at.list('ACL', 'LIST');
  const wanted = users.map((user) => [`user ${user}`, now.filter((line) => line.startsWith(`user ${user} `))] as const);
  await editLines(file, new Map(wanted)).catch((error: Error) => {
    throw runErrors.notWritten({ file, why: error.message });
  });
}

async function refuseUneditable(at: RunServer, file: string, others: readonly string[]): Promise<void> {
  const info = await at.info();
  // Who may not save through the server doesn't go around it.
  const mayEdit = hasOurFiles(info, file) && (await unsavedAhead(at, ['ACL', 'SAVE'])).length === 0;
  if (mayEdit && canEdit(file, (field) => info.get(field))) return;
  throw runErrors.notPossible({
    why: `ACL SAVE would overwrite what only ${file} says about ${others.join(', ')}, and that file can't be edited`,
    instead: null,
  });
}

/** Only a warning: the running server may just as well have the newer users. `changed`: null for all. */
export async function replacedAhead(at: RunServer, changed: readonly string[] | null): Promise<Harm[]> {
  const users = (await unloadedUsers(await storingServer(at))).filter((name) => changed?.includes(name) ?? true);
  const why =
    `Saving overwrites what the ACL file of ${at.name} says about ${users.join(', ')}, which differs from the ` +
    `running server. If you edited the file, run ACL LOAD first. The run keeps the old lines in ${replacedFile}`;
  return users.length === 0 ? [] : [{ why, unless: null }];
}

/** Warns if the server won't be able to save these users, or if that overwrites other lines for them. */
export const usersUnsavedAhead = async (at: RunServer, changed: readonly string[] | null): Promise<Harm[]> =>
  (await at.setting('aclfile'))
    ? [...(await unsavedAhead(at, ['ACL', 'SAVE'])), ...(await replacedAhead(at, changed))]
    : unsavedAhead(at);
