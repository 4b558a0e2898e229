import { categories } from '../../../verify/category.ts';
import { cloud } from '../../cloud-option.ts';
import type { Call, Options } from '../../command.ts';
import { contextOptions } from '../../context-option.ts';

const env = {
  type: 'string',
  value: 'NAME',
  example: 'staging',
  what: 'The environment to verify, such as staging. Its env file and its targets in rediscue.yaml count.',
} as const;

const report = {
  format: {
    type: 'string',
    value: 'FORMAT',
    choices: ['text', 'json', 'markdown', 'junit'],
    what: 'Form of the report. Default: text.',
  },
  json: { type: 'boolean', what: 'The same as --format json.' },
  verbose: { type: 'boolean', short: 'v', what: 'Also show what each check measured.' },
} as const satisfies Options;

export const smokeOptions = { env, ...report, ...contextOptions } as const satisfies Options;

export const options = {
  env,
  category: {
    type: 'string',
    value: 'CATEGORY',
    choices: categories,
    many: true,
    what: 'Only run this category. You can give it several times. persistence and soak only run if you name them.',
  },
  level: {
    type: 'string',
    value: 'LEVEL',
    choices: ['must', 'gate'],
    default: 'gate',
    what: "must: only what the app can't work without. gate: also what it needs before users come.",
  },
  'no-write': { type: 'boolean', what: 'Leave out checks that write or change anything.' },
  'cloud-facts': {
    type: 'string',
    value: 'FILE',
    complete: 'file',
    many: true,
    what: 'JSON that gcloud, aws or az print about your Redis, services and connectors, as for `rediscue diagnose`.',
  },
  cloud,
  'dry-run': { type: 'boolean', what: 'List the checks and what they disturb, and run none.' },
  yes: { type: 'boolean', short: 'y', what: "Don't ask before a check that disturbs the app." },
  ...contextOptions,
  ...report,
} as const satisfies Options;

export type SmokeCall = Call<typeof smokeOptions>;
export type VerifyCall = Call<typeof options>;
