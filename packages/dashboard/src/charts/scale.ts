import type { ChartRow } from '../../../rediscue/src/watch/charts/contract.ts';
import { valueText } from '../../../rediscue/src/watch/charts/value-text.ts';

/** A limit that is far away would press the line to the ground. */
const farAway = 4;
const roundSteps = [1, 1.5, 2, 3, 4, 5, 6, 8, 10];

/** The top of a row's scale: a round number above its values, and above its limit where that is drawn. */
export function topOf({ unit, values, least, limits }: ChartRow, isTall: boolean): number {
  if (unit === 'share') return 1;
  const highest = values.reduce<number>((most, value) => Math.max(most, value ?? 0), 0);
  const near = limits.flatMap(({ value }) => (isTall && value !== null && value < highest * farAway ? value : []));
  const needed = Math.max(highest * 1.05, least, ...near.map((limit) => limit * 1.05)) || 1;
  // Sizes are round in KiB, MiB and GiB.
  const base = unit.startsWith('bytes') ? 1024 ** Math.max(0, Math.floor(Math.log2(needed) / 10)) : 1;
  const power = base * 10 ** Math.floor(Math.log10(needed / base));
  const top = power * (roundSteps.find((step) => step * power >= needed) ?? 10);
  return base > 1 && top >= 1000 * base && needed <= 1024 * base ? 1024 * base : top;
}

/** Short enough for the margin of a chart: `80 MiB`, `3/min`, `30k`. */
export function scaleText(top: number, unit: ChartRow['unit']): string {
  return (unit === 'per-minute' ? `${valueText(top, 'count')}/min` : valueText(top, unit))
    .replace(/^(\d+),(\d)00,000\b(?!,)/, '$1.$2M')
    .replace(/^(\d+),000\b(?!,)/, '$1k')
    .replace('.0', (zero, at, text) => (/\d/.test(text[at + 2] ?? '') ? zero : ''));
}
