import { expect, test } from 'vitest';
import { fixesOf, running, withRedis } from '../everyday.fixture.ts';
import noRestartPolicy from './no-restart-policy.ts';

test("a primary that saves nothing gets no restart policy, also while its replica isn't connected", async () => {
  const replica = '  replica:\n    image: redis:8\n    command: redis-server --replicaof redis 6379\n';
  const services = withRedis('redis:8', `    command: redis-server --save ""\n${replica}    restart: always\n`);
  const fixes = await fixesOf(noRestartPolicy, services, {
    ...running({ restartPolicy: 'no' }),
    info: { value: { aof_enabled: '0' } },
    config: { value: { values: { save: '', appendonly: 'no' } } },
  });
  expect(fixes[0]?.title).toMatch(/^Turn on persistence before/);
  expect(fixes.flatMap((fix) => fix?.edits ?? [])).toEqual([]);
});
