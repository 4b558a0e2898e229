import { readFile, stat } from 'node:fs/promises';
import { decodeText } from '../../../../common/files/text-file.ts';
import { rememberSecretsIn } from '../../../../common/secrets/known-secrets.ts';
import type { FilePlace } from '../../../../facts/index.ts';
import { refusedRule } from './acl-rules.ts';
import { refusedMark, trimmed } from './encoding.ts';

/** A line that stops a start. */
interface RefusedLine {
  place: FilePlace;
  reason: string;
  directive?: string;
  correction?: { find: string; replace: string };
}

/** Why a file can't be read: the system's code, or words; else what stops a start. */
type AclFile = { unreadable: string } | { unreadable: null; problems: RefusedLine[] };

const maxFileBytes = 4 * 1024 * 1024;

/** Reads the file that `aclfile` names. Never rejects. */
export async function readAclFile(file: string): Promise<AclFile> {
  try {
    const info = await stat(file);
    if (!info.isFile()) return { unreadable: 'it is no file' };
    if (info.size > maxFileBytes) return { unreadable: 'it is too large for an ACL file' };
    const bytes = await readFile(file);
    rememberSecretsIn(decodeText(bytes));
    return { unreadable: null, problems: parseAclFile(file, bytes) };
  } catch (error) {
    return { unreadable: (error as NodeJS.ErrnoException).code ?? 'unknown error' };
  }
}

/** The lines that a server refuses. It accepts only `user NAME rules…`, not even a comment (since 6.0). */
export function parseAclFile(file: string, content: Buffer): RefusedLine[] {
  const text = decodeText(content);
  const names = new Set<string>();
  const mark = refusedMark(content);
  const problems: RefusedLine[] = mark === null ? [] : [{ place: { file, line: 1 }, reason: mark }];
  for (const [index, raw] of text.split('\n').entries()) {
    const line = trimmed(raw);
    if (line === '') continue;
    const place: FilePlace = { file, line: index + 1 };
    const [word, name, ...rules] = line.split(/ +/);
    if (word !== 'user' || name === undefined) {
      problems.push(
        line.startsWith('#')
          ? {
              place,
              reason: 'a comment: servers refuse an ACL file that has one',
              correction: { find: '', replace: '' },
            }
          : { place, reason: reasonOf(line) },
      );
      continue;
    }
    if (names.has(name))
      problems.push({ place, directive: `user ${name}`, reason: `user \`${name}\` is defined here a second time` });
    names.add(name);
    const refused = refusedRule(rules);
    if (refused) problems.push({ place, directive: `user ${name}`, ...refused });
  }
  return problems;
}

const reasonOf = (line: string): string =>
  /^user[ \t]*\t/i.test(line)
    ? 'a tab between the words: servers want spaces'
    : 'a line that does not begin with `user NAME`';
