import { decodeText } from '../../common/files/text-file.ts';
import type { Edit } from '../../diagnose/judge/actions/action.ts';
import type { ComposeModel } from './compose-model.ts';

const ofRedis = /redis|valkey|sentinel/i;

/**
 * A YAML anchor, or a variable of `.env`, gives one value to several settings. If one of them isn't about Redis, such
 * as the host of a database, the edit would change that too. Returns a clause that says so; otherwise null.
 */
export function sharedValue(edit: Edit, read: (file: string) => Buffer | null, compose: ComposeModel): string | null {
  if (!('find' in edit)) return null;
  const linesOf = (file: string) => decodeText(read(file) ?? Buffer.alloc(0)).split('\n');
  const line = linesOf(edit.file)[edit.line - 1] ?? '';
  const shared = definedIn(edit.file, line.slice(0, Math.max(0, line.indexOf(edit.find))));
  if (shared === null || ofRedis.test(line.slice(shared.at).replace(/\s#.*/, ''))) return null;
  // An anchor counts only in its own file.
  const whole = new Set([edit.file, ...(shared.isVariable ? compose.filesUsing(edit) : [])]);
  // Of a file that a service extends, or takes variables from, only some lines count.
  const places = shared.isVariable ? compose.changedBy([edit]).flatMap((service) => service.places) : [];
  const uses = [...new Set([...whole, ...places.map(({ file }) => file)])].flatMap((file) =>
    linesOf(file).flatMap((text, index, lines) => {
      if (!whole.has(file) && !places.some((place) => place.file === file && place.line === index + 1)) return [];
      const isOwn = file === edit.file && index + 1 === edit.line;
      const code = text.replace(/(^|\s)#.*/, '');
      // `REDIS_HOST: &host localhost` is a use of its own; `x-host: &host localhost` is none.
      if (isOwn ? !ofRedis.test(code) : !shared.use.test(code)) return [];
      const setting = /^\s*value:/.test(code) ? `${lines[index - 1]}${code}` : code;
      // A published port has no name: `'${PORT}:6379'`.
      return [{ place: `${file}:${index + 1}`, isRedis: ofRedis.test(setting) || /\b2?6379\b/.test(setting) }];
    }),
  );
  const other = uses.find(({ isRedis }) => !isRedis);
  return other === undefined || uses.length === 1
    ? null
    : `${other.place} uses the same value (\`${shared.name}\`), and would change too`;
}

/** What the beginning of a line defines, from where on, and how other lines refer to it. */
function definedIn(file: string, start: string): { name: string; at: number; use: RegExp; isVariable: boolean } | null {
  const anchor = /\.ya?ml$/.test(file) ? /\s&([\w-]+)\s+\S*$/.exec(start) : null;
  if (anchor !== null)
    return { name: `&${anchor[1]}`, at: anchor.index, use: new RegExp(`\\*${anchor[1]}(?![\\w-])`), isVariable: false };
  const name = /(?:^|\/)\.env[^/]*$|\.env$/.test(file) ? /^\s*(?:export\s+)?(\w+)\s*=/.exec(start)?.[1] : undefined;
  if (name === undefined) return null;
  return { name, at: 0, use: new RegExp(`\\$\\{?${name}\\b`), isVariable: true };
}
