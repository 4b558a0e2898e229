import { errors } from '../../../common/errors/errors.ts';
import type { Call, Options } from '../../command.ts';
import { options as common } from '../incidents/options.ts';
import { matchingOptions } from '../silence/options.ts';

export const pauseOptions = {
  for: {
    type: 'string',
    value: 'DURATION',
    default: '1h',
    what: 'How long to pause, from 1m to 7d. For only some alerts, up to 90d.',
  },
  runs: { type: 'boolean', what: 'Only pause automatic runs. Alerts are still sent, and scheduled tasks still run.' },
  ...matchingOptions,
  reason: { type: 'string', value: 'TEXT', example: 'upgrade to 8.2', what: 'The reason, for your colleagues.' },
  ...common,
} as const satisfies Options;

export const endOptions = {
  runs: { type: 'boolean', what: 'Only let automatic runs start again.' },
  ...common,
  ...matchingOptions,
} as const satisfies Options;

/** Whether a call is only about some alerts. Throws for an empty name, and beside a target or `--runs`. */
export function namesAlerts({ arguments: [target], options }: Call<typeof endOptions>): boolean {
  const [flag, value] =
    Object.entries(options).find(([name, given]) => name in matchingOptions && given !== undefined) ?? [];
  if (flag === undefined) return false;
  // An unset variable in a script must not mean everything.
  if (value === '') throw errors.badValue({ option: `--${flag}`, value, right: 'Name the alerts.' });
  if (options.runs)
    throw errors.conflictingOptions({ options: `--runs and --${flag}`, why: 'Use one command for each.' });
  if (target !== undefined)
    throw errors.conflictingOptions({ options: `TARGET and --${flag}`, why: 'Name the target with --group.' });
  return true;
}
