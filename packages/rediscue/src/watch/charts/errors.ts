import type { ChartRow } from './contract.ts';
import type { SeriesGrid, Values } from './series-grid.ts';

/** Each diagnosis sends a PING before it logs in, to see whether a password is needed. */
const ownPerMinute = 4;

const sum = (values: Values): number => values.reduce<number>((total, value) => total + (value ?? 0), 0);

/** Errors a minute, without the few NOAUTH that Rediscue causes itself. `about` names the most frequent kind. */
export function errors(measured: SeriesGrid): Pick<ChartRow, 'about' | 'values'> {
  const own = fewOnly(measured.rate('redis_errors_total', { err: 'NOAUTH' }), measured.at);
  const values = measured
    .rate(['redis_total_error_replies', 'redis_rejected_connections_total'])
    .map((value, slot) => value && 60 * Math.max(0, Number((value - (own[slot] ?? 0)).toFixed(9))));
  const kinds = measured.of('redis_errors_total').map(({ labels: { err = '' } }) => ({
    err,
    count: sum(measured.rate('redis_errors_total', { err })) - (err === 'NOAUTH' ? sum(own) : 0),
  }));
  const total = sum(kinds.map(({ count }) => count));
  const most = kinds.find(({ count }) => count > total / 2);
  return { about: most === undefined ? null : `mostly ${most.err}`, values };
}

/** The rates of those times that have only a few in the minute around them. */
function fewOnly(rates: Values, [first = 0, second = first + 60_000]: readonly number[]): Values {
  const reach = Math.floor(30_000 / (second - first));
  return rates.map((rate, slot) => {
    const around = sum(rates.slice(Math.max(0, slot - reach), slot + reach + 1));
    return (60 * around) / (2 * reach + 1) <= ownPerMinute ? rate : 0;
  });
}
