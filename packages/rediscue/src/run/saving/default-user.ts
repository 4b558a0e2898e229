import { bytesOf } from '../../common/files/bytes-of.ts';
import { runErrors } from '../contract/errors.ts';
import type { RunServer } from '../servers/server.ts';
import type { NotedStart } from './arguments.ts';
import { canEdit, editLines, linesNaming } from './edit-lines.ts';

// CONFIG REWRITE adds a line `user default …`. It says nothing new, but overrides every later `requirepass`.

const name = 'user default';

/** The file of this machine from which that line can be taken again. Null if it has to stay, or is out of reach. */
export async function fileToTidy(at: RunServer, { start, given, onHost }: NotedStart): Promise<string | null> {
  const file = start.lines === null ? onHost : start.file;
  // The line has rights or passwords of its own, or overrides an argument or an included file.
  if (!file || start.running.has(name) || !start.values.has(name) || 'requirepass' in given) return null;
  const text = bytesOf(file)?.toString();
  if (text === undefined || [name, 'include'].some((each) => linesNaming(text, each).length > 0)) return null;
  // A Sentinel may let the server rewrite its file while we edit it.
  return canEdit(file, start.info) && !(await hasSentinel(at)) ? file : null;
}

export const removeDefaultUser = (file: string): Promise<void> =>
  editLines(file, new Map([[name, []]])).catch((error: Error) => {
    throw runErrors.notWritten({ file, why: error.message });
  });

/** Each Sentinel subscribes to this channel. */
export async function hasSentinel(at: RunServer): Promise<boolean> {
  const [reply] = await at.all([['PUBSUB', 'NUMSUB', '__sentinel__:hello']]);
  return Array.isArray(reply) && Number(reply[1]) > 0;
}
