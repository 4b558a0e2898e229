import { expect, test } from 'vitest';
import { diagnosisOf, now } from './seen.fixture.ts';
import { comingUp } from './upcoming.ts';

test("many scheduled tasks don't hide a warning", () => {
  const due = Array.from({ length: 10 }, (_, index) => ({ what: 'backup', at: now + index }));
  expect(comingUp(diagnosisOf('security/end-of-life').report, due, now).at(-1)?.at).toBeNull();
});
