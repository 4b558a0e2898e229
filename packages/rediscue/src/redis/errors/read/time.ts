/** A date and time near the beginning of a line, as it is written. */
export const timeIn = (line: string): string | null =>
  /(?:^|[\s[(|"])(\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d{1,9})?\s?(?:Z|UTC|[+-]\d\d:?\d\d)?)/.exec(
    line.slice(0, 120),
  )?.[1] ?? null;

export const withoutTime = (text: string): string =>
  text.replace(/^[[(]?\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]+ ?(?:Z|UTC|[+-]\d\d:?\d\d)?[\])]?\s*/, '');

/** The ISO time of a written time, or of seconds or milliseconds since 1970. Without a zone, it is local time. */
export function isoTime(value: string | number | null): string | null {
  if (value === null) return null;
  if (typeof value === 'number')
    return value > 1e9 && value < 1e14 ? new Date(value > 1e11 ? value : value * 1000).toISOString() : null;
  if (/^\d{10}(?:\.\d+)?$|^\d{13}$/.test(value)) return isoTime(Number(value));
  const plain = value
    .slice(0, 60)
    .trim()
    .replace(/^(\d{4})\/(\d\d)\/(\d\d)/, '$1-$2-$3')
    .replace(/(?<=\d),(?=\d)/, '.')
    .replace(/(\.\d{3})\d+/, '$1')
    .replace(/^(\d{4}-\S+) (\d)/, '$1T$2')
    .replace(/\s?UTC$/, 'Z')
    .replace(/\s([+-]\d\d:?\d\d)$/, '$1');
  const ms = /\d{4}/.test(plain) ? Date.parse(plain) : Number.NaN;
  return Number.isNaN(ms) ? null : new Date(ms).toISOString();
}

/** `after 60s`, `elapsed=30.01 s`, `within 30000ms`, `(waited 60 seconds)`. */
export function elapsedIn(text: string): number | null {
  const [, amount, unit = ''] =
    new RegExp(
      String.raw`\b(?:after|elapsed\w{0,8}|within|in|waited|waiting|took|of|for|timeout)\b[\s=:(]{0,4}` +
        String.raw`(\d{1,12}(?:\.\d{1,9})?)\s?(ms|milliseconds?|s|secs?|seconds?|m|mins?|minutes?)\b`,
      'i',
    ).exec(text) ?? [];
  if (amount === undefined) return null;
  if (/^(?:ms|milli)/i.test(unit)) return Math.round(Number(amount));
  return Math.round(Number(amount) * (/^m/i.test(unit) ? 60_000 : 1000));
}
