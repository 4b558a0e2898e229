import { defineCommand } from '../../command.ts';
import { createOptions } from './options.ts';

export default defineCommand({
  name: 'backup create',
  what: 'Back up a server, a Sentinel group or a cluster.',
  details: [
    'All databases are backed up, whichever one the URL names. The user needs +ping +info +replconf +psync, and ' +
      'no access to keys. With +acl|list and +config|get, ' +
      'users and configuration are saved too. In a cluster, add +cluster|slots +cluster|nodes.',
    'The snapshot is compressed. `zstd -d` unpacks it.',
  ],
  arguments: [
    { name: 'TARGET', what: 'A URL, or a target name from rediscue.yaml. Default: the Redis that this project uses.' },
  ],
  options: createOptions,
  examples: [
    { command: 'rediscue backup create', what: 'Back up the Redis of this project to ./redis-backups.' },
    {
      command: 'rediscue backup create sentinel://s1,s2,s3/mymaster --store /var/backups/redis --json',
      what: 'Back up a Sentinel group, from a script.',
    },
  ],
  tidiesUp: true,
  run: async (call, world) => (await import('./run-create.ts')).runCreate(call, world),
});
