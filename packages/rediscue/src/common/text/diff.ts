import { structuredPatch } from 'diff';
import { decodeText } from '../files/text-file.ts';
import { maskLines } from '../secrets/index.ts';

interface Compared {
  file: string;
  before: string | Buffer;
  after: string | Buffer;
}

/** A unified diff, as `patch` reads it, but for secrets: they are masked. Empty where nothing changes. */
export function unifiedDiff({ file, before, after }: Compared): string {
  const { hunks } = structuredPatch(file, file, textOf(before), textOf(after), '', '', { context: 3 });
  if (hunks.length === 0) return '';
  // Whole files: the name of a secret may be above the lines that are shown.
  const [old, next] = [maskLines(textOf(before)), maskLines(textOf(after))];
  const parts = hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }) => {
    let [inOld, inNext] = [oldStart - 1, newStart - 1];
    const masked = lines.map((line) => {
      // "No newline at end of file"
      if (line.startsWith('\\')) return line;
      const text = line.startsWith('+') ? next[inNext] : old[inOld];
      if (!line.startsWith('+')) inOld += 1;
      if (!line.startsWith('-')) inNext += 1;
      return shown(file, `${line[0]}${text ?? ''}`);
    });
    return [`@@ -${oldStart},${oldLines} +${newStart},${newLines} @@`, ...masked];
  });
  return `--- a/${file}\n+++ b/${file}\n${parts.join('\n')}\n`;
}

const textOf = (content: string | Buffer): string => (typeof content === 'string' ? content : decodeText(content));

/** The diff is shown on a screen: values of an env file are in it only where they change, and secrets never. */
function shown(file: string, line: string): string {
  const isEnvFile = /(^|\/)(\.env[^/]*|[^/]+\.env|\.envrc)$/.test(file);
  return isEnvFile && line.startsWith(' ')
    ? line.replace(/^(\s*(?:export\s+)?[A-Za-z_][A-Za-z0-9_]*\s*=).+/, '$1***')
    : line;
}
