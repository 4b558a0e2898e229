import { expect, test } from 'vitest';
import { KeySamples } from './key-sample.ts';
import { member, now } from './members.fixture.ts';

test('keys are sampled one at a time, not again at once after a failure, and never where commands are billed', async () => {
  let runs = 0;
  let end: () => void = () => undefined;
  const run = async () => {
    runs += 1;
    await new Promise<void>((resolve) => {
      end = resolve;
    });
    return { kind: 'failed', error: { code: 'keys/refused', exit: 2, message: 'refused', hint: null } } as const;
  };
  const samples = new KeySamples({ folder: '.', environment: {}, run });
  const billed = member('a:1', { billing: {} as never });
  for (const each of [billed, member('a:1', { isUp: false }), member('a:1', { role: 'sentinel' })])
    expect(await samples.of(each, now)).toBeNull();
  expect(runs).toBe(0);

  for (const name of ['a:1', 'b:1']) expect((await samples.of(member(name), now))?.missing).toMatch(/being taken/);
  end();
  await samples.stop();
  expect([await samples.of(member('a:1'), now + 10_000), runs]).toEqual([null, 1]);
});
