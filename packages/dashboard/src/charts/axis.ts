import type { Range } from './plot.ts';

const minute = 60_000;
const hour = 60 * minute;
const steps = [
  ...[minute / 6, minute / 2, minute, 2 * minute, 5 * minute, 10 * minute, 15 * minute, 30 * minute],
  ...[hour, 2 * hour, 3 * hour, 6 * hour, 12 * hour, 24 * hour, 48 * hour, 168 * hour, 336 * hour],
];
const maxTicks = 8;

/** Round times of this place. */
export function ticksOf({ from, to }: Range): { step: number; at: number[] } {
  const step = steps.find((each) => (to - from) / each <= maxTicks) ?? 720 * hour;
  const shift = new Date(to).getTimezoneOffset() * minute;
  const first = Math.ceil((from - shift) / step) * step + shift;
  return {
    step,
    at: Array.from({ length: Math.max(0, Math.floor((to - first) / step) + 1) }, (_, n) => first + n * step),
  };
}

export interface PlacedMark<T> {
  mark: T;
  x: number;
  /** The side of its line on which its label fits. */
  side: 'left' | 'right' | null;
  /** More than most words need. Those in wide letters are cut. */
  widthEm: number;
}

/** About as wide as a letter, in pixels. */
const letter = 6.6;
const emPx = 12;

/** Labels never overlap. Those of faults come first, and a mark without room is only a line. */
export function placeMarks<T extends { at: number; says: string; isFault: boolean }>(
  marks: readonly T[],
  { from, to }: Range,
  width: number,
): PlacedMark<T>[] {
  const taken: (readonly [number, number])[] = [];
  const isFree = (left: number, right: number) =>
    left >= 0 && right <= width && taken.every(([start, end]) => right <= start || left >= end);
  const seen = marks.filter(({ at }) => at >= from && at <= to);
  return seen
    .toSorted((one, other) => Number(other.isFault) - Number(one.isFault))
    .map((mark) => {
      const x = ((mark.at - from) / (to - from)) * width;
      const words = mark.says.length * letter + 12;
      const places = [['right', x, x + words] as const, ['left', x - words, x] as const];
      const place = places.find(([, left, right]) => isFree(left, right));
      if (place !== undefined) taken.push([place[1], place[2]]);
      return { mark, x, side: place?.[0] ?? null, widthEm: words / emPx };
    });
}
