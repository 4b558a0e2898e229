import { expect, test } from 'vitest';
import { filesOf } from '../../../sources/files/files.fixture.ts';
import { factsOfFiles } from '../../../targets/project/model.ts';
import { detectAll } from '../../findings.ts';
import { projectView } from '../../view.ts';
import fatalDirective from './fatal-directive.ts';

test.for([
  ['valkey/valkey:9.2', 'rdbcompression lz4', []],
  ['valkey/valkey', 'rdbcompression lz4', []],
  ['redis:8.14.1', 'maxmemory-policy allkeys-lrx', []],
  ['redis:9', 'appendfsync adaptive', []],
  ['valkey/valkey:9', 'rdbcompression zstd', ['warning']],
  ['redis:8', 'supervised docker', ['warning']],
  ['redis:8', 'rdbcompression lz4', ['warning']],
  ['valkey/valkey:9.1', 'rdbcompression lz4', ['error']],
  ['redis:7', 'appendfsync sometimes', ['error']],
  ['redis:8', 'appendfsync everysecond', ['error']],
  ['redis', 'maxmemory-policy allkeys-lrx', ['error']],
  ['redis', 'loglevel info', ['error']],
  ['redis', 'appendonly true', ['error']],
  ['valkey/valkey:9.2', 'maxmemory lots', ['error']],
] as const)('for %s, `%s` is %j', async ([image, line, expected]) => {
  const facts = await factsOfFiles(
    filesOf({
      'compose.yaml':
        `services:\n  redis:\n    image: ${image}\n    command: redis-server /etc/redis.conf\n` +
        '    volumes: ["./redis.conf:/etc/redis.conf"]\n',
      'redis.conf': `dir /data\n${line}\n`,
    }),
  );
  const { findings } = detectAll(facts, projectView(facts), [fatalDirective]);
  expect(findings.map(({ found }) => found.severity ?? 'error')).toEqual(expected);
});
