import type { App } from '../app.ts';

/** Unlike the others, it exits if it can't connect at its start. */
export const turborepo: App = {
  packages: 'npm',
  command: ['npm', 'run', 'dev'],
  env: { TURBO_TELEMETRY_DISABLED: '1', TURBO_NO_UPDATE_NOTIFIER: '1' },
  urlIn: 'environment',
  hasWorker: false,
  files: {
    'package.json': JSON.stringify({
      name: 'shop',
      packageManager: 'npm@10.0.0',
      workspaces: ['apps/*'],
      scripts: { dev: 'turbo run dev' },
    }),
    'turbo.json': JSON.stringify({ tasks: { dev: { cache: false, persistent: true, env: ['REDIS_URL'] } } }),
    'apps/web/package.json': JSON.stringify({
      name: 'web',
      scripts: { dev: 'node server.mjs' },
      dependencies: { express: '*', redis: '*' },
    }),
    'apps/web/server.mjs': `import express from 'express';
import { createClient } from 'redis';

const redis = createClient({ url: process.env.REDIS_URL, socket: { reconnectStrategy: false } });
await redis.on('error', console.error).connect();

express()
  .get('/cache', async (request, response) => {
    await redis.setEx('item', 600, request.query.item);
    response.send(await redis.get('item'));
  })
  .listen(3000);
`,
  },
};
