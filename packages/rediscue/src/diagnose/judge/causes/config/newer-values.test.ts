import { expect, test } from 'vitest';
import { filesOf } from '../../../sources/files/files.fixture.ts';
import { factsOfFiles } from '../../../targets/project/model.ts';
import { detectAll } from '../../findings.ts';
import { projectView } from '../../view.ts';
import fatalDirective from './fatal-directive.ts';

test.for([
  ['valkey/valkey:9.2', 'rdbcompression lz4', false],
  ['valkey/valkey:9', 'rdbcompression zstd', false],
  ['valkey/valkey', 'rdbcompression zstd', false],
  ['redis:8.14.1', 'maxmemory-policy allkeys-lrx', false],
  ['redis:9', 'appendfsync adaptive', false],
  ['valkey/valkey:9.1', 'rdbcompression zstd', true],
  ['redis:7', 'appendfsync sometimes', true],
  ['redis', 'maxmemory-policy allkeys-lrx', true],
  ['redis', 'loglevel info', true],
  ['redis', 'appendonly true', true],
  ['valkey/valkey:9.2', 'maxmemory lots', true],
] as const)('for %s, `%s` is an error: %s', async ([image, line, isError]) => {
  const facts = await factsOfFiles(
    filesOf({
      'compose.yaml':
        `services:\n  redis:\n    image: ${image}\n    command: redis-server /etc/redis.conf\n` +
        '    volumes: ["./redis.conf:/etc/redis.conf"]\n',
      'redis.conf': `dir /data\n${line}\n`,
    }),
  );
  expect(detectAll(facts, projectView(facts), [fatalDirective]).findings).toHaveLength(isError ? 1 : 0);
});
