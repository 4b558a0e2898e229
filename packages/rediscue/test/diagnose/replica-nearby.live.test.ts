import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder, startReplicated, World } from '../../../../testbed/index.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import { rediscue } from '../run.ts';

test.each(['yes', 'no'])('a replica is not offered as the right port (serves stale data: %s)', async (stale) => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world, {
    replica: { config: { 'replica-serve-stale-data': stale } },
  });
  const port = replicas[0]?.port;
  const settings = `REDIS_URL=redis://localhost:${primary.port}\n`;
  const folder = projectFolder(world, { '.env': settings });
  const diagnose = (...flags: string[]) => rediscue(world, ['diagnose', '--budget', '60s', ...flags], { folder });
  const cause = async () => (JSON.parse((await diagnose('--json')).stdout) as Report).rootCauses[0];
  await primary.stop('SIGKILL');

  const dead = await cause();
  expect(dead?.summary).toContain(`The Redis on port ${port} is a replica of that address.`);
  expect(dead?.question).toBeUndefined();
  expect(JSON.stringify(dead?.remedies[0])).toContain(`promote-replica --target redis://127.0.0.1:${port}`);
  await diagnose('--fix', '--yes');
  expect(readFileSync(join(folder, '.env'), 'utf8')).toBe(settings);
});
