import type { Options } from '../../command.ts';
import { project } from '../../project-option.ts';

export const options = {
  project,
  'allow-write': {
    type: 'boolean',
    what: 'Also offer changes. Each needs your approval in a terminal, with `rediscue mcp approve`.',
  },
} as const satisfies Options;

export const approveOptions = { project } as const satisfies Options;
