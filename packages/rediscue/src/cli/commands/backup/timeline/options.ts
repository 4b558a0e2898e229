import type { Options } from '../../../command.ts';
import { decryption, json, store } from '../options.ts';

export const timelineOptions = {
  store,
  since: {
    type: 'string',
    value: 'TIME',
    default: '24h',
    what: 'Begin at this time: 2h ago, "yesterday 18:00", or "2026-12-21 02:15".',
  },
  until: {
    type: 'string',
    value: 'TIME',
    example: '10m ago',
    what: 'End at this time. Default: the end of the archive.',
  },
  keys: {
    type: 'string',
    value: 'PATTERN',
    example: 'cart:7',
    what: "Find every deletion of these keys, also of a single one, such as cart:7 or 'cart:*'.",
  },
  ...decryption,
  json,
} as const satisfies Options;
