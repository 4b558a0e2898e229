import type { Examples } from '../example.ts';
import { logOf } from '../examples/parts.ts';
import { configFileOf, dataOf, deadServer, fileOf } from '../examples/servers.ts';

const part = fileOf({ file: '/var/lib/redis/appendonlydir/appendonly.aof.1.incr.aof', version: 'incr', keys: null });

/** The data directory, with a part of the log for each of these faults. */
const damagedLog = (...faults: Partial<typeof part>[]) =>
  dataOf({
    appendOnly: {
      present: true,
      manifest: '/var/lib/redis/appendonlydir/appendonly.aof.manifest',
      parts: faults.map((fault) => ({ ...part, ...fault })),
    },
  });

export const examples: Examples = {
  bad: [
    {
      name: 'bytes in the middle were overwritten',
      facts: {
        ...deadServer,
        configFile: configFileOf('port 6379', 'appendonly yes'),
        log: logOf('exited', {
          kind: 'aof-corrupt',
          text: 'Bad file format reading the append only file appendonly.aof.1.incr.aof',
          detail: { path: 'appendonly.aof.1.incr.aof' },
        }),
        data: damagedLog({ state: 'damaged', offset: 4711, lossBytes: 2048 }),
      },
    },
    {
      name: 'zeros behind the last command',
      says: 'A repair keeps all that is left.',
      facts: {
        ...deadServer,
        configFile: configFileOf('appendonly yes'),
        data: damagedLog({ state: 'damaged', offset: 3207, lossBytes: 0, zeroBytes: 4096 }),
      },
    },
    {
      name: 'zeros end one part, and the next one is missing',
      says: 'and appendonly.aof.2.incr.aof is missing',
      offers: 'the writes of the missing appendonly.aof.2.incr.aof are lost',
      facts: {
        ...deadServer,
        configFile: configFileOf('appendonly yes'),
        data: damagedLog(
          { state: 'damaged', offset: 3207, lossBytes: 0, zeroBytes: 4096 },
          { file: part.file.replace('.1.', '.2.'), state: 'missing', bytes: 0 },
        ),
      },
    },
    {
      name: 'a damaged length, which the server would take for a torn end',
      says: "can't start without losing writes",
      offers: '2.0 KiB after the damage are lost',
      facts: {
        ...deadServer,
        configFile: configFileOf('appendonly yes'),
        data: damagedLog({ state: 'damaged', offset: 4711, lossBytes: 2048, looksTorn: true }),
      },
    },
    {
      name: 'the base snapshot of the log is damaged',
      facts: {
        ...deadServer,
        configFile: configFileOf('appendonly yes'),
        log: logOf('exited', {
          kind: 'rdb-corrupt',
          text: 'Wrong RDB checksum',
          detail: { how: 'checksum', path: '/var/lib/redis/appendonlydir/appendonly.aof.1.base.rdb' },
        }),
      },
    },
    {
      name: 'the manifest names two base files',
      says: 'a second base file',
      facts: {
        ...deadServer,
        configFile: configFileOf('appendonly yes'),
        data: dataOf({
          appendOnly: {
            present: true,
            manifest: '/var/lib/redis/appendonlydir/appendonly.aof.manifest',
            parts: [
              {
                ...fileOf({ file: '/var/lib/redis/appendonlydir/appendonly.aof.manifest', keys: null }),
                version: 'manifest',
                state: 'damaged',
                offset: 44,
                reason: 'line 2: a second base file',
              },
              part,
            ],
          },
        }),
      },
    },
    {
      name: 'a file that the manifest names is missing',
      facts: {
        ...deadServer,
        configFile: configFileOf('appendonly yes'),
        data: damagedLog({ state: 'missing' }),
      },
    },
    {
      name: 'the server still runs, and its only file is cut inside the snapshot at its beginning',
      says: "can't start again",
      facts: { data: damagedLog({ state: 'truncated', version: 'single', offset: 100, isInSnapshot: true }) },
    },
    {
      name: "the server finds damage in a format that Rediscue can't read",
      offers: 'back from a backup',
      facts: {
        ...deadServer,
        configFile: configFileOf('appendonly yes'),
        log: logOf('exited', { kind: 'aof-corrupt', text: 'Error reading the RDB base file' }),
        data: damagedLog({ state: 'not-checked', newerFormat: 'compressed' }),
      },
    },
  ],
  good: [
    {
      name: 'a damaged append-only file that the server does not use',
      facts: {
        ...deadServer,
        configFile: configFileOf('appendonly no'),
        data: damagedLog({ state: 'damaged', offset: 1 }),
      },
    },
    {
      name: 'the end of a file that is still being written',
      facts: {
        data: damagedLog({ state: 'truncated', offset: 100 }),
      },
    },
    {
      name: 'only cut off at its end',
      facts: {
        ...deadServer,
        configFile: configFileOf('appendonly yes', 'aof-load-truncated no'),
        data: damagedLog({ state: 'truncated', offset: 100 }),
      },
    },
  ],
};
