import { expect, test } from 'vitest';
import type { Files } from '../reading.ts';
import type { Consumer } from './consumer.ts';
import { credentialsProviderOf } from './credentials-provider.ts';

const lineIn = (file: string, text: string): number | null =>
  credentialsProviderOf({ folder: '.' } as Consumer, { paths: [file], text: () => text } as unknown as Files)?.line ??
  null;

test.each([
  ['app.js', "import { createClient } from 'redis';\ncreateClient({\n  url: url(),\n  credentialsProvider,\n});", 4],
  ['app.py', 'import redis\nr = redis.Redis(host=h, credential_provider=provider)', 2],
  ['main.go', 'rdb := redis.NewClient(&redis.Options{\n  CredentialsProvider: tokens,\n})', 2],
  ['App.java', 'RedisURI.builder().withAuthentication((RedisCredentialsProvider) iam)', 1],
  ['Program.cs', 'using StackExchange.Redis;\nawait options.ConfigureForAzureWithTokenCredentialAsync(c);', 2],
])('finds the provider in %s', (file, text, line) => {
  expect(lineIn(file, text)).toBe(line);
});

test.each([
  ['app.js', "import { createClient } from 'redis';\ncreateClient({ url });\nnew S3({ credentialsProvider });"],
  ['App.java', 'new Jedis(host);\nS3Client.builder().credentialsProvider(aws).build();'],
  ['app.py', 'import redis\n# redis.Redis(credential_provider=later)\nredis.Redis(host=h)'],
])('takes no other provider in %s for that of Redis', (file, text) => {
  expect(lineIn(file, text)).toBeNull();
});
