import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { grafanaReader } from './index.ts';

test('only data sources of Redis are read, with their variable and TLS', () => {
  const files = filesOf({
    'datasources.yml': [
      'apiVersion: 1',
      'datasources:',
      '  - { name: Metrics, type: prometheus, url: "http://prometheus:9090" }',
      '  - { name: Cache, type: redis-datasource, url: $REDIS_URL }',
      '  - { name: Queue, type: redis-datasource, url: "redis://queue:6379", jsonData: { tlsAuth: true } }',
    ].join('\n'),
  });
  expect(grafanaReader.read(files.paths, files).objects).toMatchObject([
    { name: 'Cache', data: { redis: { place: { line: 4 }, variable: 'REDIS_URL', hasTls: false } } },
    { name: 'Queue', data: { redis: { place: { line: 5 }, variable: null, hasTls: true } } },
  ]);
});
