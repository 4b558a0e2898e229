import { thresholds } from '../../thresholds.ts';
import { type AlertRule, critical } from '../define.ts';
import { increase } from '../measure.ts';

/** Applications keep getting this error for their writes. A single short burst causes no page. */
export function refusing(
  err: string,
): Pick<AlertRule, 'measure' | 'unit' | 'bad' | 'only' | 'levels' | 'quietSeconds' | 'endsWithCause'> {
  const errors = (seconds: number) => increase('redis_errors_total', seconds, { where: { err } });
  return {
    measure: errors(60),
    unit: 'count',
    bad: 'above',
    only: [{ measure: errors(15), above: 0 }],
    levels: [critical(thresholds.repeats - 1, 20, 'page')],
    quietSeconds: 3,
    endsWithCause: true,
  };
}
