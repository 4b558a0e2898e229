import type { Options } from '../../command.ts';
import { runOptions } from '../run/options.ts';

export const rotateOptions = {
  target: runOptions.target,
  wait: {
    type: 'string',
    value: 'DURATION',
    default: '10m',
    what: 'How long clients may take to connect again with the new password. Then both stay valid.',
  },
  reconnect: {
    type: 'boolean',
    what: "Don't wait: close open connections, for clients that read the password again when they connect.",
  },
  'password-file': {
    type: 'string',
    value: 'FILE',
    complete: 'file',
    what: 'A file with the new password. Default: Rediscue makes one.',
  },
  saved: {
    type: 'boolean',
    what:
      "Continue: you have written the new password into a server's read-only file, " +
      "which can't be checked from here.",
  },
  budget: runOptions.budget,
  'dry-run': runOptions['dry-run'],
  yes: runOptions.yes,
  json: runOptions.json,
} as const satisfies Options;
