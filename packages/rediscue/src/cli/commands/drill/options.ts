import { budget } from '../../budget-option.ts';
import type { Options } from '../../command.ts';
import { contextOptions } from '../../context-option.ts';
import { rotateOptions } from '../acl/rotate-options.ts';

const json = { type: 'boolean', what: 'Print JSON.' } as const;
const common = {
  budget,
  'dry-run': { type: 'boolean', what: 'Show what would be done, but do nothing.' },
  yes: { type: 'boolean', short: 'y', what: "Don't ask for confirmation." },
  json,
} as const satisfies Options;
const target = { type: 'string', value: 'TARGET' } as const;

export const historyOptions = { json } as const satisfies Options;

export const zoneOptions = {
  dir: {
    choosesRedis: true,
    type: 'string',
    value: 'DIR',
    complete: 'folder',
    default: '.rediscue',
    what: 'The folder of the local stack.',
  },
  target: {
    ...target,
    what:
      'Servers elsewhere: a URL, or a name in rediscue.yaml. `drills.cut` and `drills.heal` there say how to cut ' +
      'their network. Default: the local stack.',
  },
  'cut-for': {
    type: 'string',
    value: 'DURATION',
    default: '1m',
    what: 'How long to wait for a new primary before the network is restored.',
  },
  'outage-within': {
    type: 'string',
    value: 'DURATION',
    example: '30s',
    what: 'Exit with 1 if writes stop for longer than this.',
  },
  'lost-writes': {
    type: 'string',
    value: 'N',
    default: '0',
    what: 'Exit with 1 if more acknowledged writes are lost.',
  },
  'two-primaries-within': {
    type: 'string',
    value: 'DURATION',
    example: '2s',
    what: 'Exit with 1 if two servers accept writes for longer than this.',
  },
  ...common,
  ...contextOptions,
} as const satisfies Options;

export const rotationOptions = {
  target: { ...target, what: "The Redis: a URL, or a name in rediscue.yaml. Default: this project's." },
  wait: rotateOptions.wait,
  reconnect: rotateOptions.reconnect,
  'refused-within': {
    type: 'string',
    value: 'DURATION',
    example: '1s',
    what: 'Exit with 1 if a client is refused, or waits, for longer than this.',
  },
  ...common,
  ...contextOptions,
} as const satisfies Options;
