import { afterAll, expect, test } from 'vitest';
import { projectFolder, World } from '../../../testbed/index.ts';
import type { Report } from '../src/diagnose/report/contract.ts';
import { runCommand } from './run.ts';

const world = new World('rediscue-promql-');
afterAll(() => world.end());

const rules = `groups:
  - name: redis
    rules:
      - alert: RedisDown
        expr: max by (job) (redis_up) == 1
`;

// The grammar is loaded with `require`, which the build treats differently from an import.
test('the built program has the grammar of PromQL', async () => {
  const folder = projectFolder(world, { 'rules.yml': rules });
  const { stdout } = await runCommand(world, ['audit', '--json'], { folder });
  const { findings }: Report = JSON.parse(stdout);
  expect(findings.map(({ code }) => code)).toContain('monitoring/rule-inverted');
});
