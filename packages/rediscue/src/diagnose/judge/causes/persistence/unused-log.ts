import { agedText } from '../backup/backups.ts';
import type { EndpointView } from '../define.ts';
import { directive } from '../live/index.ts';

/** A server that stops writes its snapshot last, and a copy of a folder takes some time. */
const sameTimeMs = 60_000;

const faults: Readonly<Record<string, string>> = {
  damaged: 'is damaged',
  truncated: 'is cut off',
  missing: 'is missing',
  unreadable: "can't be read",
  'format-too-new': 'is from a newer server',
};

interface UnusedLog {
  words: string;
  /** The server can load it, and it is as new as the snapshot. */
  isBest: boolean;
}

/** Whether the append-only file beside a damaged snapshot is a way to the data. Null if there is none. */
export function unusedLog(at: EndpointView): UnusedLog | null {
  const data = at.get('data');
  if (!data?.appendOnly?.present) return null;
  const parts = data.appendOnly.unusedParts ?? data.appendOnly.parts;
  const aside = (words: string) => ({ words, isBest: false });
  const last = parts.at(-1);
  const isCut = last?.state === 'truncated' && !last.isInSnapshot && directive(at, 'aof-load-truncated') !== 'no';
  const bad = parts.slice(0, isCut ? -1 : undefined).find(({ state }) => state in faults);
  if (bad !== undefined)
    return aside(
      `The append-only file in its folder can't be used either: ${bad.file.split('/').at(-1)} ${faults[bad.state]}`,
    );
  const isUndated = !data.snapshot?.modifiedAt || parts.some(({ modifiedAt }) => !modifiedAt);
  if (parts.length === 0 || isUndated || parts.some(({ state }) => state === 'not-checked'))
    return aside(
      "Its folder also has an append-only file, which wasn't checked. If that is recent and `redis-check-aof` " +
        'accepts it, start the server with `appendonly yes` instead',
    );
  if (parts.every(({ file, bytes, keys }) => bytes === 0 || (file.endsWith('.rdb') && keys === 0)))
    return aside('The append-only file in its folder has no data');
  const writtenMs = Math.max(...parts.map(({ modifiedAt }) => Date.parse(modifiedAt ?? '') || 0));
  const olderMs = Date.parse(data.snapshot?.modifiedAt ?? '') - writtenMs;
  const kind = isCut ? 'readable' : 'complete';
  const cut = isCut ? '. Its last command is cut off, and is lost' : '';
  if (olderMs > sameTimeMs)
    return aside(
      `Its folder also has a ${kind} append-only file, but that is ${agedText(olderMs)} older than the snapshot. ` +
        `To use it, start the server with \`appendonly yes\` instead${cut}`,
    );
  return {
    words:
      `Start the server with \`appendonly yes\`: its folder has a ${kind} append-only file that is as recent as ` +
      `the snapshot${cut}`,
    isBest: true,
  };
}
