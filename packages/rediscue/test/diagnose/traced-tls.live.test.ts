import { expect, test } from 'vitest';
import { can, projectFolder, World } from '../../../../testbed/index.ts';
import { serverForApps } from '../../src/diagnose/sources/watched-app/events.fixture.ts';
import { rediscue } from '../run.ts';

const app = `<?php $client = new Redis;
$client->connect('tls://localhost', getenv('TLS_PORT'), 0, null, 0, 0, ['stream' => ['cafile' => getenv('CA')]]);
$client->get('a');`;

test.skipIf(!(can('phpClients') && can('tracer')) && !process.env.CI)(
  'a traced app with TLS has connected',
  async () => {
    await using world = new World();
    const { TLS_PORT, CA } = await serverForApps(world);
    const { status, stdout } = await rediscue(world, ['diagnose', '--budget', '60s', '--', 'php', 'app.php'], {
      folder: projectFolder(world, { 'app.php': app }),
      environment: { TLS_PORT, CA, NODE_EXTRA_CA_CERTS: CA, REDIS_URL: `rediss://localhost:${TLS_PORT}` },
    });
    expect(stdout).toContain("Your app connected to Redis, but the replies can't be read");
    expect(stdout).not.toContain('idle');
    expect(status).toBe(3);
  },
);
