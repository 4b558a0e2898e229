import type { Examples } from '../example.ts';
import { logOf } from '../examples/parts.ts';
import { configFileOf, dataOf, deadServer, fileOf } from '../examples/servers.ts';

const part = fileOf({
  file: '/var/lib/redis/appendonlydir/appendonly.aof.1.incr.aof',
  state: 'truncated',
  offset: 9900,
  lossBytes: 31,
  bytes: 9931,
  version: 'incr',
  keys: null,
});
const appendOnly = { present: true, manifest: '/var/lib/redis/appendonlydir/appendonly.aof.manifest', parts: [part] };

export const examples: Examples = {
  bad: [
    {
      name: 'the log shows it',
      facts: {
        ...deadServer,
        configFile: configFileOf('appendonly yes', 'aof-load-truncated no'),
        log: logOf('exited', {
          kind: 'aof-truncated',
          text: 'Unexpected end of file reading the append only file appendonly.aof.1.incr.aof.',
          detail: { path: 'appendonly.aof.1.incr.aof' },
        }),
        data: dataOf({ appendOnly }),
      },
    },
    {
      name: 'the log shows it, and the file was too large to check',
      facts: {
        ...deadServer,
        configFile: configFileOf('appendonly yes', 'aof-load-truncated no'),
        log: logOf('exited', { kind: 'aof-truncated', text: 'Unexpected end of file reading the append only file' }),
        data: dataOf({
          appendOnly: { ...appendOnly, parts: [{ ...part, state: 'not-checked', offset: null, lossBytes: null }] },
        }),
      },
      leadsWith: 'Check what a repair loses',
    },
    {
      name: 'the files show it',
      facts: {
        ...deadServer,
        configFile: configFileOf('appendonly yes', 'aof-load-truncated no'),
        data: dataOf({ appendOnly }),
      },
    },
  ],
  good: [
    {
      name: 'cut off, but accepted by default',
      facts: { ...deadServer, configFile: configFileOf('appendonly yes'), data: dataOf({ appendOnly }) },
    },
    {
      name: 'the file was cut off, and the server started',
      facts: {
        log: logOf('ready', {
          kind: 'aof-truncated-accepted',
          text: '!!! Warning: short read while loading the AOF file',
        }),
      },
    },
  ],
};
