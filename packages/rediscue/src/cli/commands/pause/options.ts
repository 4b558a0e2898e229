import type { Options } from '../../command.ts';
import { options as common } from '../incidents/options.ts';
import { matchingOptions } from '../silence/options.ts';

export const resumeOptions = {
  runs: { type: 'boolean', what: 'Only let automatic runs start again.' },
  ...common,
} as const satisfies Options;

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

export const endSilences = 'To end all silences: rediscue silence end\n';
