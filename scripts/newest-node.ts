// A step of a release: fails unless the pinned Node.js is the newest of its line in the npm registry. It isn't one of
// the tests, because a new Node.js must not turn an unchanged commit red.
import { runProgram } from '../packages/rediscue/src/common/os/run-program.ts';
import { nodeVersion as pinned } from '../packages/rediscue/src/ssh/official-node.ts';

const [line] = pinned.split('.');
const words = ['npm', 'view', `node@${line}`, 'version', '--json', '--prefer-online'];
const { signal } = new AbortController();
const { status, stdout, stderr } = await runProgram(words, import.meta.dirname, signal, { timeoutMs: 120_000 });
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
    `We pin Node.js ${pinned}, but ${newest} is out, and may have security fixes. ` +
      'Write it in packages/rediscue/src/ssh/official-node.ts, and run: npm run docs',
  );
  process.exitCode = 1;
}
