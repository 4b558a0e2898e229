import type { App } from '../app.ts';

export const next: App = {
  packages: 'npm',
  command: ['npm', 'run', 'dev'],
  env: { NEXT_TELEMETRY_DISABLED: '1' },
  urlIn: '.env',
  hasWorker: false,
  files: {
    'package.json': JSON.stringify({
      scripts: { dev: 'next dev --turbopack' },
      dependencies: { next: '*', ioredis: '*' },
    }),
    'lib/redis.js': `import Redis from 'ioredis';

export const redis = (globalThis.redis ??= new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: 1 }));
`,
    'app/cache/route.js': `import { redis } from '../../lib/redis';

export async function GET(request) {
  await redis.set('item', request.nextUrl.searchParams.get('item'), 'EX', 600);
  return new Response(await redis.get('item'));
}
`,
  },
};
