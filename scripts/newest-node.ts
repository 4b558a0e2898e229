// A step of a release: fails unless the pinned Node.js is the newest of its line in the npm registry. It isn't one of
// the tests, because a new Node.js must not turn an unchanged commit red.
import { join } from 'node:path';
import { runProgram } from '../packages/rediscue/src/common/run-program.ts';
import { pinnedVersion } from './docs/node-pin.ts';

const root = join(import.meta.dirname, '..');
const pinned = await pinnedVersion(root);
const [line] = pinned.split('.');
const words = ['npm', 'view', `node@${line}`, 'version', '--json', '--prefer-online'];
const { status, stdout, stderr } = await runProgram(words, root, new AbortController().signal, { timeoutMs: 120_000 });
if (status !== 0) {
  console.error(`npm couldn't list the versions of Node.js ${line}:\n${stderr}`);
  process.exit(3);
}

// npm prints a single version without a list.
const versions: string[] = [JSON.parse(stdout), pinned].flat();
const newest = versions.toSorted(new Intl.Collator('en', { numeric: true }).compare).at(-1);
if (newest === pinned) console.log(`Node.js ${pinned} is the newest ${line}.`);
else {
  console.error(
    `We pin Node.js ${pinned}, but ${newest} is out, and may have security fixes. Pin it:\n` +
      `  npm install --save-dev --save-exact node@${newest} && npm run docs`,
  );
  process.exitCode = 1;
}
