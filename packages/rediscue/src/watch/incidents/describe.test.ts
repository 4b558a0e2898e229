import { expect, test } from 'vitest';
import { startFor } from './describe.ts';
import { cause, diagnosis, server } from './situations.fixture.ts';

const warning = expect.stringMatching(/^Check cache:6380 first: a replica may have newer data/);

test.each([
  ['a replica whose INFO came too late', server('cache', 6380), [], warning],
  ['a replica that the diagnosis found no risk for', server('cache', 6380), ['cache:6380'], null],
  ['a server of another group', server('queue'), [], null],
])('the start of a dead primary, beside %s', (_, other, answered, text) => {
  const root = cause('network/nothing-listening');
  const made = diagnosis(0, root);
  made.report.evidence = made.report.evidence.flatMap((info) => answered.map((subject) => ({ ...info, subject })));
  const step = startFor(root, [server('cache'), other], { diagnosis: made, startOf: () => 'redis-server' });
  expect(step).toEqual({ text, command: 'redis-server' });
});
