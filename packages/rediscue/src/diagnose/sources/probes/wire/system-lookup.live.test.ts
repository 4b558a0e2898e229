import { afterEach, expect, it, vi } from 'vitest';
import { lookupApart } from './system-lookup.ts';

const signal = new AbortController().signal;
afterEach(() => vi.unstubAllEnvs());

it('asks the system without getent, and takes no name for an option', async () => {
  vi.stubEnv('PATH', '/nowhere');
  expect(await lookupApart('localhost', 30_000, signal)).toContainEqual({ address: '127.0.0.1', family: 4 });
  expect(await lookupApart('--eval=console.log("127.0.0.9")', 2000, signal)).toEqual([]);
});
