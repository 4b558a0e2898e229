import type { Options } from '../../command.ts';
import { contextOptions } from '../../context-option.ts';
import { runOptions } from '../run/options.ts';

const { target, budget, json } = runOptions;

export const planOptions = { target, budget, ...contextOptions, json } as const satisfies Options;
export const applyOptions = {
  target,
  'confirm-within': runOptions['confirm-within'],
  'break-clients': { type: 'boolean', what: 'Make the change even if clients are locked out, or then get errors.' },
  'accept-data-loss': {
    type: 'boolean',
    what: 'Change the settings even if Redis then deletes keys, stops saving, or may fill its disk.',
  },
  budget,
  'dry-run': runOptions['dry-run'],
  yes: runOptions.yes,
  ...contextOptions,
  json,
} as const satisfies Options;

export const settingArguments = [
  {
    name: 'SETTING=VALUE',
    what: 'A setting as in redis.conf: maxmemory=2gb. Sizes and times can have units.',
    many: true,
    required: true,
  },
] as const;
