import { budget } from '../../budget-option.ts';
import type { Options } from '../../command.ts';
import { contextOptions } from '../../context-option.ts';
import { decryption, json, scratchOptions, store } from '../backup/options.ts';

const target = {
  type: 'string',
  value: 'TARGET',
  what: "The Redis: a URL, or a name in rediscue.yaml. Default: this project's.",
} as const;
const yes = { type: 'boolean', short: 'y', what: "Don't ask." } as const;

export const runOptions = {
  target,
  set: { type: 'string', value: 'NAME=VALUE', many: true, what: 'A value for the runbook, such as `to=3GiB`.' },
  'dry-run': { type: 'boolean', what: 'Show the plan, and change nothing.' },
  'save-plan': { type: 'boolean', what: 'Save the plan, and change nothing. --plan does exactly that later.' },
  plan: {
    type: 'string',
    choosesRedis: true,
    value: 'ID',
    what: 'Do a saved plan. If anything has changed since, nothing is done.',
  },
  automatic: {
    choosesRedis: true,
    type: 'boolean',
    what: 'Run what `watch.runbooks` allows and fits, without asking. For `rediscue watch`.',
  },
  'confirm-within': {
    type: 'string',
    value: 'DURATION',
    example: '2m',
    what: 'Undo it after this time, unless you confirm it: even if your connection breaks.',
  },
  budget,
  yes,
  ...contextOptions,
  json,
} as const satisfies Options;

export const continueOptions = {
  target: {
    ...target,
    isInJournal: true,
    what: "Its Redis again, if that was a URL with a password: passwords aren't stored.",
  },
  budget,
  yes,
  ...contextOptions,
  json,
} as const satisfies Options;
export const resumeOptions = {
  ...continueOptions,
  'accept-data-loss': { type: 'boolean', what: "Continue even if keys that a step removes can't be saved first." },
} as const satisfies Options;
export const undoOptions = {
  ...continueOptions,
  'accept-data-loss': { type: 'boolean', what: 'Undo even if that evicts or deletes keys that have no copy.' },
} as const satisfies Options;
export const rehearseOptions = {
  set: runOptions.set,
  store,
  ...decryption,
  ...scratchOptions,
  budget,
  json,
} as const satisfies Options;
export const historyOptions = { json } as const satisfies Options;
export const confirmOptions = { json } as const satisfies Options;
