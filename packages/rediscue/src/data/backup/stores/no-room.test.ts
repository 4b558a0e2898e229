import { expect, it } from 'vitest';
import { storeErrors } from './errors.ts';
import { ofScratch } from './no-room.ts';

const systemError = (code: string) => Object.assign(new Error(code), { code, syscall: 'write' });

it('names --scratch if the disk of temporary files is full', () => {
  const cause = systemError('ENOSPC');
  const hint = expect.stringContaining('--scratch');
  expect(ofScratch(cause, '/tmp')).toMatchObject({ code: 'backup/not-written', hint });
  const ofStore = storeErrors.failed({ address: '/tmp/x', doing: 'writing to', why: '', isFull: true }, { cause });
  expect(ofStore.hint).toContain('backup prune');
  expect(ofScratch(ofStore, '/tmp')).toMatchObject({ code: 'store/failed', hint });
  const other = systemError('EIO');
  expect(ofScratch(other, '/tmp')).toBe(other);
});
