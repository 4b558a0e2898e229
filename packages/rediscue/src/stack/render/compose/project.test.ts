import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Container } from '../container.ts';
import { composeFile } from './project.ts';

const plain: Container = {
  name: 'one',
  image: 'one:1.0',
  ports: [{ port: 80 }],
  files: [],
  volumes: [],
  memoryBytes: 64 * 1024 ** 2,
};

test('a container becomes a service that declares all that it names', () => {
  const other: Container = {
    ...plain,
    name: 'two',
    ports: [{ port: 6379, published: 6380 }],
    files: [{ source: 'server/redis.conf', target: '/etc/redis.conf' }],
    volumes: [{ name: 'two-data', target: '/data' }],
    secrets: ['app'],
    health: { command: ['true'] },
    dependsOn: ['one'],
  };
  const file = parse(
    composeFile(
      { name: 'shop', subnet: '10.9.8.0/24' },
      [plain, other, { ...plain, name: 'three', dependsOn: ['two'] }],
      'Written by hand.',
    ),
    { merge: true },
  );
  expect(file).toMatchObject({
    name: 'shop',
    services: {
      two: {
        restart: 'unless-stopped',
        mem_limit: '64mb',
        ports: ['127.0.0.1:6380:6379'],
        depends_on: { one: { condition: 'service_started' } },
        volumes: ['./server/redis.conf:/etc/redis.conf:ro,z', 'two-data:/data'],
        secrets: ['app'],
      },
      three: { depends_on: { two: { condition: 'service_healthy' } } },
    },
    volumes: { 'two-data': {} },
    secrets: { app: { file: './secrets/app' } },
  });
  expect(file.services.one).not.toHaveProperty('ports');
});
