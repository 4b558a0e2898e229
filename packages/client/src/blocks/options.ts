const units = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Milliseconds, or a text like `90s`, `10m`, `1h` or `7d`. */
export type Duration = number | `${number}${keyof typeof units}`;

export function milliseconds(duration: Duration, least = 1): number {
  // Redis takes whole milliseconds.
  const value = Math.ceil(typeof duration === 'number' ? duration : parse(duration));
  if (!(value >= least && value < Number.MAX_SAFE_INTEGER / 2))
    throw new RangeError(
      `${JSON.stringify(duration)} must be a time of at least ${least} ms, like 500, "90s" or "7d".`,
    );
  return value;
}

function parse(text: string): number {
  const [, number, unit] = /^([\d.]+)(ms|s|m|h|d)$/.exec(text) ?? [];
  return Number(number) * units[unit as keyof typeof units];
}

/** Node.js fires a timer at once that is longer than 24 days. */
export const maxTimerMs = 2 ** 31 - 1;

/** How values become text. Encode binary formats as base64, for example. */
export interface Codec {
  /** `undefined` if the value can't be stored. */
  encode(value: unknown): string | undefined;
  decode(text: string): unknown;
}

export const json: Codec = { encode: (value) => JSON.stringify(value), decode: (text) => JSON.parse(text) };
