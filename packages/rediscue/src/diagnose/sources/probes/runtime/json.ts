/** Reads unknown JSON. A value of the wrong type counts as missing. */
export type Fields = Readonly<Record<string, unknown>>;

export const list = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
export const text = (value: unknown): string | null => (typeof value === 'string' ? value : null);
export const texts = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : list(value).filter((one) => typeof one === 'string');
export const number = (value: unknown): number | null =>
  typeof value === 'number' && Number.isFinite(value) ? value : null;
/** A time. Engines write the year 1 for "never". */
export const instant = (value: unknown): string | null => {
  const time = typeof value === 'string' ? Date.parse(value) : Number.NaN;
  return Number.isNaN(time) || time <= 0 ? null : new Date(time).toISOString();
};
