import { decodeText } from '../../../common/files/text-file.ts';
import { parseAddress } from '../../../common/network/address.ts';
import type { Edit } from './action.ts';

/** The address of a URL, with the `//` or `@` before it. */
const inUrl = /:(?:\/\/\S*(@)|\/\/)((?:\$\{\w+\}|[\w.:$-])+)(?=[/?"'\s]|$)/;

/**
 * An edit of `host:port`, for the text that its line has. A URL may leave the default port out, and in an env file it
 * may take its address from other variables.
 */
export function asWritten(edit: Edit, bytes: Buffer | null): Edit {
  if (!('find' in edit) || bytes === null) return edit;
  const [from, to] = [parseAddress(edit.find), parseAddress(edit.replace)];
  if (from === null || to === null) return edit;
  const line = decodeText(bytes).split('\n')[edit.line - 1] ?? '';
  const [, lead = '//', written] = inUrl.exec(line) ?? [];
  if (written === undefined || line.includes(edit.find)) return edit;
  if (written === from.host && from.port === 6379)
    return { ...edit, find: lead + written, replace: lead + edit.replace.replace(/:6379$/, '') };
  return written.includes('$') && /(^|\/)\.env[^/]*$|\.env$/.test(edit.file) ? { ...edit, find: written } : edit;
}
