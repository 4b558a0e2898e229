import { expect, test } from 'vitest';
import { deploymentOf } from '../deployment-of.ts';
import { serverConfiguration, usersOf } from './configuration.ts';

test.each([
  ['redis:7-alpine', false],
  ['redis:alpine', false],
  ['valkey/valkey:8', false],
  ['registry.example/acme/redis:1.4.0', false],
  ['valkey/valkey:9-alpine', true],
  ['valkey/valkey:latest', true],
])('%s gets the rights of Valkey 9: %s', (image, has) => {
  expect(usersOf('node', deploymentOf({ topology: 'cluster', deploy: { image } })).includes('syncslots')).toBe(has);
});

test.each(['redis:6', 'acme/redis:1.4.0'])('%s gets no directive of Redis 7', (image) => {
  expect(serverConfiguration(deploymentOf({ deploy: { image } }))).not.toContain('shutdown-timeout');
});
