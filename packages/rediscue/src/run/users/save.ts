import { isRediscueError } from '../../common/errors.ts';
import { unsavedAhead } from '../guard/saving.ts';
import type { Harm } from '../operation.ts';
import type { RunServer } from '../server.ts';

/** Writes the users where the server reads them when it starts. Returns why that failed. */
export async function saveUsersOf(at: RunServer): Promise<string | null> {
  try {
    const hasUsersFile = ((await at.setting('aclfile')) ?? '') !== '';
    if (hasUsersFile) await at.call('ACL', 'SAVE');
    else await at.rewriteConfig();
    return null;
  } catch (error) {
    if (!isRediscueError(error)) throw error;
    return error.message;
  }
}

/** Warns if the server won't be able to save its users. */
export const usersUnsavedAhead = async (at: RunServer): Promise<Harm[]> =>
  (await at.setting('aclfile')) ? unsavedAhead(at, ['ACL', 'SAVE']) : unsavedAhead(at);
