import { expect, test } from 'vitest';
import { spansSlots } from '../../../judge/causes/cluster/cross-slot.ts';
import { filesOf } from '../files.fixture.ts';
import { transactionsIn } from './transactions.ts';

const found = (file: string, text: string) =>
  transactionsIn(filesOf({ [file]: `${text}\n// redis\n` }))
    .filter(spansSlots)
    .map(({ name, place }) => `${place.line} ${name}`);

test.each([
  ['a.js', 'await redis\n  .multi()\n  .set(`cart:${id}`, 1)\n  .incr(`stock:${id}`)\n  .exec();', '2 cart:, stock:'],
  [
    'a.py',
    'pipe = r.pipeline()\npipe.set(f"cart:{id}", 1)\npipe.delete("x")\npipe.expire(f"stock:{id}", 9)\npipe.execute()',
    '1 cart:, stock:',
  ],
  ['a.rb', "redis.multi do |t|\n  t.set('a', 1)\n  t.del('b')\nend", '1 a, b'],
  [
    'a.go',
    'const first = "a:"\nfunc f() {\n\tc.TxPipelined(ctx, func(p redis.Pipeliner) error {\n\t\tp.Set(ctx, first+id, 1, 0)\n\t\tp.Del(ctx, "b")\n\t})\n}',
    '3 a:, b',
  ],
])('keys in different slots: %s', (file, text, expected) => {
  expect(found(file, text)).toEqual([expected]);
});

test.each([
  ['a.js', 'redis.multi().set(`{${id}}:cart`, 1).incr(`{${id}}:stock`).exec();'],
  ['a.js', "redis.multi().set('a', 1).expire('a', 9).exec();\nredis.set('b', 1);"],
  ['a.js', 'redis.multi().set(cartKey(id), 1).del(stockKey(id)).exec();'],
  ['a.py', 'pipe = r.pipeline()\npipe.set(f"{{{id}}}:cart", 1)\npipe.expire(f"{{{id}}}:stock", 9)\npipe.execute()'],
  ['tests/a.rb', "redis.multi do |t|\n  t.set('a', 1)\n  t.del('b')\nend"],
])('the same slot, or unknown keys: %s %s', (file, text) => {
  expect(found(file, text)).toEqual([]);
});
