import { defineCommand } from '../../command.ts';
import { continueOptions } from '../run/options.ts';

export default defineCommand({
  name: 'acl rollback',
  what: 'Undo a change of rights on all servers and in their files.',
  details: ['`rediscue history` lists all changes.'],
  arguments: [{ name: 'ID', what: 'The change, such as change-rights-1. Default: the last one.' }],
  options: continueOptions,
  examples: [{ command: 'rediscue acl rollback', what: 'Undo the last change.' }],
  tidiesUp: true,
  run: async (call, world) => (await import('../../run/index.ts')).runAclRollback(call, world),
});
