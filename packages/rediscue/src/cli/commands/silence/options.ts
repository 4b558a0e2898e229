import type { Options } from '../../command.ts';
import { options as common } from '../incidents/options.ts';

export const endOptions = common;

/** What an alert has to match. */
export const matchingOptions = {
  rule: {
    type: 'string',
    value: 'RULE',
    example: 'memory-near-limit',
    what: 'The alert rule, as a message or the manual names it.',
  },
  cause: { type: 'string', value: 'CODE', example: 'memory/near-limit', what: 'The code of the cause.' },
  group: { type: 'string', value: 'NAME', example: 'cache', what: 'The group: a primary with its replicas.' },
  subject: { type: 'string', value: 'NAME', example: '127.0.0.1:6379', what: 'The server or machine, as in alerts.' },
} as const satisfies Options;

export const silenceOptions = {
  ...matchingOptions,
  for: { type: 'string', value: 'DURATION', default: '1h', what: 'How long, from 1m to 90d.' },
  reason: { type: 'string', value: 'TEXT', example: 'moves to a new disk', what: 'The reason, for your colleagues.' },
  ...common,
} as const satisfies Options;
