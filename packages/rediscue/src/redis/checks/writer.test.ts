import { expect, test, vi } from 'vitest';
import { RedisError } from '../resp.ts';
import { CheckFailed } from './check.ts';
import { Writer } from './writer.ts';

/** A writer whose server gives these answers first, and then accepts everything. */
function writerWith(answers: unknown[]) {
  const log: string[] = [];
  const writer = new Writer({
    everyMs: 1,
    connect: async () => {
      log.push('connect');
      const write = async (number: number) => {
        log.push(`write ${number}`);
        const answer = answers.shift() ?? 'OK';
        if (answer instanceof CheckFailed) throw answer;
        return answer;
      };
      return { write, close: () => void log.push('close') };
    },
  });
  return { writer, log };
}

test('a refused write is repeated on the same connection, and a lost connection is replaced', async () => {
  const { writer, log } = writerWith(['OK', new RedisError('READONLY no'), 'OK', new CheckFailed('lost')]);
  await vi.waitFor(() => expect(writer.acknowledged).toBeGreaterThan(2), 30_000);
  await writer.stop();
  expect(log.slice(0, 8).join()).toBe('connect,write 1,write 2,write 2,write 3,close,connect,write 3');
  expect(log.at(-1)).toBe('close');
  expect(writer.failed).toBe(2);
  expect(writer.periods.length).toBeGreaterThanOrEqual(3);
});

test('an answer to an earlier write does not end an outage', async () => {
  const late = Promise.withResolvers<string>();
  const write = vi.fn(async (number: number) => (number === 1 ? late.promise : new RedisError('READONLY no')));
  await using writer = new Writer({ everyMs: 1, connect: async () => ({ write, close: () => undefined }) });
  await vi.waitFor(() => expect(write).toHaveBeenCalled(), 30_000);
  const next = writer.nextWrite(undefined, 20);
  late.resolve('OK');
  expect(await next).toBe(false);
  await vi.waitFor(() => expect(writer).toMatchObject({ acknowledged: 1, problem: 'READONLY no' }), 30_000);
});
