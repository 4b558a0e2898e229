import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { flyReader } from './index.ts';

function portsIn(text: string, dockerfile = ''): number[] {
  const files = filesOf({ 'fly.toml': `app = "cache"\n${text}`, Dockerfile: dockerfile });
  const { objects = [] } = flyReader.read(['fly.toml'], files);
  return objects.flatMap((each) => (each.kind === 'platform-port' ? [each.data.port] : []));
}

const service = '[http_service]\ninternal_port = 8080\n';

test.each([
  ['an image', `[build]\nimage = "redis:7"\n${service}`, ''],
  ['an image of another publisher', `[build]\nimage = "docker.io/valkey/valkey:8"\n${service}`, ''],
  ['a Dockerfile that adds files', service, 'FROM redis:7\nCOPY data.rdb /data/\n'],
])('the ports of a server: %s', (_, text, dockerfile) => {
  expect(portsIn(text, dockerfile)).toEqual([8080]);
});

test.each([
  ['an application', service, 'FROM node:22\n'],
  ['a server with a port of its own', service, 'FROM redis:7\nCMD ["redis-server", "--port", "8080"]\n'],
  ['a server with a page for people', `[build]\nimage = "redis/redis-stack:7.4.0-v1"\n${service}`, ''],
])('nothing is known of %s', (_, text, dockerfile) => {
  expect(portsIn(text, dockerfile)).toEqual([]);
});
