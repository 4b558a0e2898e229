import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const app = `import Redis from 'ioredis';

const redis = new Redis(process.env.REDIS_URL, { connectTimeout: 3000 });
redis.on('error', (error) => {
  console.error(String(error));
  process.exit(1);
});
console.log('Welcome, visitor number', await redis.incr('visitors'));
await redis.quit();
`;

export const startCommand = ['node', '--env-file=.env', 'app.js'];

/**
 * A temporary project whose URL asks for TLS, which the server at `url` doesn't have. Unlike a wrong address, this
 * fault can't lead the app to another Redis of this machine.
 */
export function brokenShop(url: string): { folder: string } & Disposable {
  const folder = mkdtempSync(join(tmpdir(), 'rediscue-shop-'));
  const files = {
    'package.json': JSON.stringify({ name: 'shop', type: 'module', dependencies: { ioredis: '^6' } }),
    '.env': `REDIS_URL=${url.replace('redis:', 'rediss:')}\n`,
    'app.js': app,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text, { mode: 0o600 });
  symlinkSync(join(import.meta.dirname, '../../node_modules'), join(folder, 'node_modules'));
  return { folder, [Symbol.dispose]: () => rmSync(folder, { recursive: true, force: true }) };
}
