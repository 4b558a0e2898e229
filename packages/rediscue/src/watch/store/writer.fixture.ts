import { writeSync } from 'node:fs';
import { flushCompileCache } from 'node:module';
import type { Subject } from '../subject.ts';
import { Store } from './store.ts';
import { saveEntry } from './tables/entries.ts';

/**
 * An agent that writes as fast as it can, from the given number on, and prints what is on the disk, until it is
 * killed. After the last number, it only keeps the folder.
 */
const [folder = '', first, last = 'Infinity'] = process.argv.slice(2);
const store = await Store.in(folder);
// Node.js does it on exit. Without it, each start would compile all sources again.
flushCompileCache();
const subjects = Array.from(
  { length: 5 },
  (_, index): Subject => ({ kind: 'server', group: 'cache', host: 'a', instance: `a:${index}` }),
);
for (let number = Number(first); number <= Number(last); number++) {
  // An hour in 60 steps: blocks are written all the time.
  const at = Date.UTC(2030, 0, 1) + number * 60_000;
  store.record(subjects.map((subject) => ({ at, subject, samples: [{ name: 'redis_up', value: number }] })));
  store.change(saveEntry({ id: 'a', entry: Array.from({ length: number + 1 }, (_, index) => index) }));
  writeSync(1, `${number}\n`);
}
setInterval(() => store.flush(), 60_000);
