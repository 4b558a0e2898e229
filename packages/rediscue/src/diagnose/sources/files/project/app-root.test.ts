import { expect, test } from 'vitest';
import type { Files } from '../reading.ts';
import { appRoots } from './app-root.ts';

test.each([
  ['web/src/redis.js', 'web'],
  ['web/package.json', 'web'],
  ['src/redis.js', '.'],
  ['redis.js', '.'],
  ['/etc/default/shop', '.'],
  ['../shared/redis.js', '.'],
])('%s belongs to %s', (path, root) => {
  expect(appRoots({ paths: ['web/package.json', 'package.json'] } as unknown as Files)(path)).toBe(root);
});
