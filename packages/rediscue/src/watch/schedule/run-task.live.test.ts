import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { Schedule } from '../../config/schema/watch-schedule.ts';
import { runTask } from './run-task.ts';
import { type Task, tasksOf } from './tasks.ts';

const at = '02:00';
const backup = (id: string, year: number) => ({ id, createdAt: `${year}-12-21T02:00:00Z`, target: 'cache' });
const listed = { backups: [backup('a', 2020), backup('future', 2999)], damaged: [] };
const crash = "throw new RangeError('no room for that')";
const said = 'RangeError: no room for that.';
const refusal = "answer({ kind: 'failed', error: { code: 'a/b', message: 'it is refused' } })";

it.each([
  [{ prune: at }, crash, said],
  [{ drill: at }, crash, said],
  [{ drill: { at, what: 'failover', production: true } }, crash, said],
  [{ prune: at }, refusal, 'it is refused.'],
  [{ backup: at }, 'process.exit()', 'it exited with status 0 and printed no result.'],
])('%j fails with what its command said, if that has no result', async (settings, code, summary) => {
  const result = await run(settings, code);
  expect(result).toMatchObject({ ok: false, summary, next: expect.stringMatching(/^rediscue /) });
});

it('verifies the newest backup that is not dated in the future', async () => {
  expect((await run({ verify: at }, "answer({ kind: 'done', document: {} })")).details).toEqual({ backups: ['a'] });
});

it('lists damaged backups without the options of prune', async () => {
  const code = "answer({ kind: 'done', document: { damaged: ['a'] } })";
  expect((await run({ prune: { at, days: 14, store: 'old' } }, code)).next).toBe('rediscue backup list --store old');
});

it('tries the other users of a server for its backup', async () => {
  const done = "answer({ kind: 'done', document: { id: 'a', keys: 1, bytes: 1 } })";
  const targets = { app: 'redis://app@cache', admin: 'redis://admin@cache' };
  expect((await run({ backup: at }, `request.target === 'admin' ? ${done} : ${refusal}`, targets)).ok).toBe(true);
});

async function run(settings: object, code: string, targets: Record<string, string> = {}) {
  await using world = new World();
  const { folder } = world;
  const program = join(folder, 'program.cjs');
  writeFileSync(
    program,
    `const answer = (message) => process.send(message, () => process.exit());
    process.once('message', ({ name, request }) => {
      if (name === 'backup list') answer({ kind: 'done', document: ${JSON.stringify(listed)} }); else { ${code} }
    });`,
  );
  const [task] = tasksOf(Schedule.parse(settings), { targets }, folder);
  const { signal } = new AbortController();
  return await runTask(task as Task, { folder, environment: {}, program, isUrgent: true, signal });
}
