import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { ProjectRuns } from './project-runs.ts';

const secret = 'redis://:hunter2@127.0.0.1:1';

test.each([
  ['the target', { target: secret, values: {} }],
  ['a value', { target: null, values: { from: secret } }],
])('no password gets into a saved plan: %s', async (_, asked) => {
  const runs = new ProjectRuns({
    folder: tmpdir(),
    environment: {},
    report: () => null,
    planned: () => [],
  });
  await expect(runs.plan({ runbook: 'none', ...asked }, AbortSignal.abort())).rejects.toMatchObject({
    code: 'run/bad-parameter',
  });
});
