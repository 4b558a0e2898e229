import { defineCommand } from '../../command.ts';
import { archiveOptions } from './options.ts';

export default defineCommand({
  name: 'archive',
  what: 'Record every write, so you can go back to any point in time.',
  details: [
    'Runs until Ctrl-C. It connects like a replica. After a restart, a lost connection or a failover, it ' +
      'continues where it stopped.',
    'It also makes backups in the same store, the first one right away. `rediscue backup restore --at TIME` ' +
      'restores the data as it was at that time.',
    'The user needs +ping +info +replconf +psync, and no access to keys. If the server renamed commands, add ' +
      '+command|info. In a cluster, add +cluster|slots +cluster|nodes.',
    'Every hour, it tests a restore into a temporary server, and prints how far back you can go.',
  ],
  arguments: [
    { name: 'TARGET', what: 'A URL, or a target name from rediscue.yaml. Default: the Redis that this project uses.' },
  ],
  options: archiveOptions,
  examples: [
    {
      command: 'rediscue archive redis://cache.internal --store s3://backups/redis',
      what: 'Record until Ctrl-C.',
    },
    {
      command:
        'rediscue backup restore latest --store s3://backups/redis --before-command FLUSHALL --to ' +
        'redis://cache.internal',
      what: 'Undo an accidental FLUSHALL.',
    },
  ],
  tidiesUp: true,
  run: async (call, world) => (await import('./run.ts')).runArchive(call, world),
});
