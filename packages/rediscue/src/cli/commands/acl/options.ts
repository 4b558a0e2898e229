import type { Options } from '../../command.ts';
import { contextOptions } from '../../context-option.ts';
import { runOptions } from '../run/options.ts';

const { target, budget, json } = runOptions;
const observe = {
  type: 'string',
  value: 'DURATION',
  default: '5s',
  what:
    'How long to watch what clients do. It uses MONITOR in short samples: at most 1,000 commands a second of each ' +
    'server. 0s: not at all.',
} as const;

export const planOptions = { target, observe, budget, ...contextOptions, json } as const satisfies Options;
export const driftOptions = { target, ...contextOptions, json } as const satisfies Options;

export const applyOptions = {
  target,
  observe,
  'break-clients': { type: 'boolean', what: 'Do it even if connected clients lose something that they use.' },
  disconnect: {
    type: 'boolean',
    what: "Close this user's connections afterwards. The rule off always does, but needs this if it has clients.",
  },
  'confirm-within': runOptions['confirm-within'],
  budget,
  'dry-run': runOptions['dry-run'],
  yes: runOptions.yes,
  ...contextOptions,
  json,
} as const satisfies Options;

export const userAndRules = [
  { name: 'USER', what: 'The user. A new one is created without a password.', required: true },
  {
    name: 'RULE',
    what: "What to change, as in ACL SETUSER: +get, -@dangerous, '~app:*'. Put patterns in quotes.",
    many: true,
    required: true,
    hasDashes: true as const,
  },
] as const;
