import type { Options } from '../../command.ts';

export const options = {
  out: {
    type: 'string',
    value: 'DIR',
    complete: 'folder',
    what: 'Where to write the files. `-` prints them. Default: one folder per format.',
    example: 'deploy',
  },
  from: {
    type: 'string',
    value: 'FILE',
    complete: 'file',
    what:
      'Take settings from the values file of your Redis or Valkey Helm chart. `stack` in rediscue.yaml overrides ' +
      'them.',
    example: 'values.yaml',
  },
  project: {
    type: 'string',
    value: 'DIR',
    complete: 'folder',
    what: 'The folder with rediscue.yaml. Default: the current one.',
  },
  'dry-run': { type: 'boolean', what: 'Show what would be written, but write nothing.' },
  stopped: {
    type: 'boolean',
    what: "Allow a change that a running stack can't take, such as switching TLS on. You stop the stack for it.",
  },
  yes: {
    type: 'boolean',
    short: 'y',
    what: 'Overwrite edited files without asking. A copy of each is kept.',
  },
  json: { type: 'boolean', what: 'Print JSON.' },
} as const satisfies Options;
