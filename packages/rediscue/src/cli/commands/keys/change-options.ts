import { budget } from '../../budget-option.ts';
import type { Options } from '../../command.ts';
import { contextOptions } from '../../context-option.ts';

const consent = {
  budget,
  'dry-run': { type: 'boolean', what: 'Show what would be changed, but change nothing.' },
  yes: { type: 'boolean', short: 'y', what: "Don't ask for confirmation." },
  json: { type: 'boolean', what: 'Print JSON.' },
} as const satisfies Options;

export const deleteOptions = {
  keep: {
    type: 'string',
    value: 'FILE',
    complete: 'file',
    what:
      'Save the deleted keys to this file. `rediscue keys load` restores them. Default: ' +
      'deleted-keys/TIME.resp, which git ignores.',
  },
  'no-keep': {
    type: 'boolean',
    what: "Don't save the deleted keys: they are lost. This also deletes keys over 1 MiB, which are skipped otherwise.",
  },
  ...consent,
  ...contextOptions,
} as const satisfies Options;

export const expireOptions = {
  in: {
    type: 'string',
    value: 'DURATION',
    example: '1d',
    what: 'All keys expire within this time, such as 90s, 12h or 7d.',
  },
  jitter: {
    type: 'string',
    value: 'PERCENT',
    default: '20%',
    what: "Spread the expiry over this last part of that time, so the keys don't all expire at once.",
  },
  ...consent,
  ...contextOptions,
} as const satisfies Options;

export const loadOptions = {
  overwrite: { type: 'boolean', what: 'Let the copies that `keys delete` has saved replace keys that exist.' },
  'accept-data-loss': { type: 'boolean', what: 'Load the file even if Redis evicts keys to make room.' },
  'break-clients': {
    type: 'boolean',
    what: 'Also run commands that may lock clients out, such as ACL DELUSER or CONFIG SET requirepass.',
  },
  ...consent,
  ...contextOptions,
} as const satisfies Options;
