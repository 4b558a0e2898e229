import { expect, test } from 'vitest';
import { Examination } from './examination.ts';

test('a compressed snapshot is neither damaged nor an empty backup', () => {
  const examination = new Examination();
  examination.write(Buffer.from('VCS\x01\x01\0\x01 a frame of LZ4'));
  expect(() => examination.end()).toThrow("can't read a compressed snapshot");
});
