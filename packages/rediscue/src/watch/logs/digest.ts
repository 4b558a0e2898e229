import { hideSecrets } from '../../common/secrets/known-secrets.ts';
import { masker } from '../../common/secrets/mask-log.ts';
import { matchText } from '../../redis/errors/match.ts';
import { readErrors } from '../../redis/errors/read/index.ts';
import type { LogLine } from '../store/tables/logs.ts';
import type { RawLine } from './read-lines.ts';
import type { LogSource } from './sources.ts';

interface MaskingInput {
  /** Passwords that may be in any line. */
  secrets: readonly string[];
  /** `host:port` of every watched server. */
  addresses: readonly string[];
}

export interface Digest {
  lines: LogLine[];
  /** How many lines were not stored, because too many came at once. */
  leftOut: number;
}

const maxLineLength = 500;
/** With more distinct lines at once, only the newest are searched for causes. The others are counted as left out. */
const maxSearchedLines = 500;

/**
 * Condenses new lines for the store: identical ones once, with their count, and each known error with its cause. Above
 * `maxLines`, lines with a cause come first. Passwords are masked.
 */
export function digest(raw: readonly RawLine[], source: LogSource, maxLines: number, known: MaskingInput): Digest {
  const exact = alike(raw);
  const all = exact.length <= maxLines ? exact : alike(raw, (text) => text.replace(/\d+/g, '0'));
  const mask = masker(known.secrets);
  const read = all.slice(-maxSearchedLines).map((each) => ({
    ...each,
    cause: source.isServer ? causeOfServer(each.text) : causeOfApp(each.text, known.addresses),
  }));
  const kept = new Set(
    read
      .toSorted((one, other) => Number(one.cause === null) - Number(other.cause === null) || other.until - one.until)
      .slice(0, maxLines),
  );
  const { name, group, instance } = source;
  const lines = read
    .filter((each) => kept.has(each))
    .map((each) => ({ ...each, source: name, group, instance, text: hideSecrets(mask(each.text, maxLineLength)) }));
  const stored = lines.reduce((sum, { count }) => sum + count, 0);
  return { lines, leftOut: raw.length - stored };
}

interface Alike extends RawLine {
  /** When the last of them came. */
  until: number;
  count: number;
}

function alike(lines: readonly RawLine[], sameOf = (text: string): string => text): Alike[] {
  const found = new Map<string, Alike>();
  for (const { at, text } of lines) {
    const same = sameOf(text);
    const known = found.get(same);
    if (known === undefined) found.set(same, { at, text, until: at, count: 1 });
    else Object.assign(known, { until: Math.max(known.until, at), count: known.count + 1 });
  }
  return [...found.values()];
}

const causeOfServer = (text: string): string | null => matchText(text, true).rows[0]?.row.code ?? null;

function causeOfApp(text: string, redisAddresses: readonly string[]): string | null {
  const [match] = readErrors(text, { redisAddresses }).matches;
  if (match?.service !== 'redis') return null;
  return [match.row, ...match.wrappers].find(({ code }) => code !== undefined)?.code ?? null;
}
