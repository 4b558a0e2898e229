import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import type { TokenProvider } from '../../../redis/target/index.ts';
import { googleCloud } from '../cloud/google/google-cloud.fixture.ts';
import { token as googleToken } from '../cloud/google/project.fixture.ts';
import { tokenOfProvider } from './from-provider.ts';

function tokenOf(
  provider: TokenProvider,
  host: string,
  environment: Record<string, string | undefined>,
  username = 'app',
) {
  const from = { provider, cacheName: null, serverless: false, scope: {} };
  const source = { from, target: 'shop', server: host, host, username, folder: '.', environment };
  return tokenOfProvider(from, source, AbortSignal.timeout(60_000));
}

test('the token of AWS is signed for the cache, its region and the user', async () => {
  await using world = new World();
  vi.useFakeTimers({ now: Date.parse('2026-12-01T10:00:00Z'), toFake: ['Date'] });
  world.defer(() => void vi.useRealTimers());
  const keys = { HOME: world.folder, AWS_ACCESS_KEY_ID: 'AKIDEXAMPLE', AWS_SECRET_ACCESS_KEY: 'example-secret' };
  expect(await tokenOf('aws-iam', 'shop-x4k2ab.serverless.euc1.cache.amazonaws.com', keys)).toBe(
    'shop/?Action=connect&ResourceType=ServerlessCache&User=app&X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=' +
      'AKIDEXAMPLE%2F20261201%2Feu-central-1%2Felasticache%2Faws4_request&X-Amz-Date=20261201T100000Z&' +
      'X-Amz-Expires=900&X-Amz-Signature=798b23ee3b6d0158ece57f6381f4a7de0d49b384fc92c5fe82784229a8295cb6&' +
      'X-Amz-SignedHeaders=host',
  );
  expect(await tokenOf('aws-iam', 'clustercfg.shop.x4k2ab.memorydb.eu-west-1.amazonaws.com', keys)).toMatch(
    /^shop\/\?Action=connect&User=app&.*eu-west-1%2Fmemorydb%2F/,
  );
  await expect(tokenOf('aws-iam', 'localhost', keys)).rejects.toThrow('Set `cacheName`');
});

test('Entra is asked for a token for Redis', async () => {
  await using world = new World();
  const az = `#!/bin/sh
case "$*" in
  "cloud show"*) echo '{"endpoints":{"resourceManager":"https://management.example"}}' ;;
  *"--resource https://redis.azure.com"*) echo '{"accessToken":"for-redis"}' ;;
  *) echo '{"accessToken":"for-resources"}' ;;
esac`;
  writeFileSync(join(world.folder, 'az'), az, { mode: 0o755 });
  expect(await tokenOf('microsoft-entra', 'shop.redis.cache.windows.net', { PATH: world.folder })).toBe('for-redis');
});

test('the token of Google is the access token of gcloud', async () => {
  await using world = new World();
  const { environment } = await googleCloud(world, {});
  expect(await tokenOf('google-iam', '192.0.2.3', environment)).toBe(googleToken);
});
