import { defineCommand } from '../../command.ts';
import { drillOptions } from '../backup/options.ts';

export default defineCommand({
  name: 'drill restore',
  what: 'Restore a backup to a temporary server, and measure how long it takes and how much you would lose.',
  details: [
    'Recovery time: from reading the first byte of the backup until a server on this machine answers with all ' +
      'keys. Data loss: everything written after the backup or, with `rediscue archive`, after the last recorded ' +
      'write.',
    'If `rediscue archive` continues from the backup, the drill then restores to the end of the archive too. If ' +
      'there is not enough memory for that, it says so.',
    'The results are saved in the store under drills/, also when a drill fails. After a successful drill, the ' +
      'backup counts as verified.',
  ],
  arguments: [{ name: 'ID', what: 'ID of the backup. Default: the newest.', choices: ['latest'] }],
  options: drillOptions,
  examples: [
    { command: 'rediscue drill restore --store /var/backups/redis', what: 'Test the newest backup.' },
    {
      command: 'rediscue drill restore --store s3://backups/redis --recovery-within 15m --loss-within 24h --json',
      what: 'For a scheduled job that checks your recovery targets.',
    },
  ],
  tidiesUp: true,
  run: async (call, world) => (await import('../../drills/restore.ts')).runRestoreDrill(call, world),
});
