import { defineCommand } from '../../command.ts';
import { redisCliDetails } from '../../habits.ts';
import { options } from './options.ts';

export default defineCommand({
  name: 'keys',
  what: 'Show what uses memory: prefixes, types, expiry and the biggest keys.',
  details: [
    'It reads a live server in small steps, so other clients hardly notice, and uses a replica if there is one. ' +
      "On the server's own machine it runs at low CPU priority. Use --fast to finish sooner. Snapshots (dump.rdb) " +
      'and backups are read without a server.',
    'In prefixes, * stands for the part that differs, such as a number or an ID. In the names of keys, it hides ' +
      'session IDs and tokens.',
    redisCliDetails,
  ],
  arguments: [
    {
      name: 'SOURCE',
      what:
        'A URL, a target name from rediscue.yaml, a snapshot file, or a backup ID. Default: the Redis that this ' +
        'project uses.',
      complete: 'file',
    },
    { name: 'LATER', what: 'With --diff: the newer source to compare with.', complete: 'file' },
  ],
  options,
  examples: [
    { command: 'rediscue keys redis://cache.internal', what: 'Check a live server.' },
    { command: 'rediscue keys dump.rdb --html keys.html', what: 'Write a flame graph of a snapshot.' },
    { command: 'rediscue keys --diff yesterday.rdb today.rdb', what: 'Show what grew since yesterday.' },
    {
      command: 'rediscue keys latest --store s3://backups/redis --json',
      what: 'Check the newest backup, from a script.',
    },
  ],
  run: async (call, world) => (await import('./run-keys.ts')).runKeys(call, world),
});
