import { expect, test } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { appFolder, observed } from './observe.fixture.ts';

const refused = 'Error: connect ECONNREFUSED 127.0.0.1:6379';
const requests = 'GET /health 200\n'.repeat(150_000);

/** What is seen of an app that prints the text, and also adds it to its log. */
async function seenOf(text: string) {
  await using world = new World();
  const app = `const fs = require('node:fs');
    fs.copyFileSync('text', 'app.log');
    process.stdout.write(fs.readFileSync('text'));`;
  const { fact } = await observed(appFolder(world, { 'app.js': app, text }), { keep: true });
  return { errors: fact.said.events.map(({ kind }) => kind), unread: fact.unreadLogs?.map(({ file }) => file) };
}

test('an early error in a long line is found', async () => {
  const line = JSON.stringify({ level: 'error', msg: refused, body: 'a b '.repeat(2000) });
  expect(await seenOf(`${line}\n${requests}`)).toEqual({ errors: ['refused'], unread: undefined });
});

test.each([
  ['later lines push an error out', `${refused}\n${'redis pool: errors=0\n'.repeat(5000)}`],
  ['an error is too long to keep', `${'a b '.repeat(40_000)}${refused}${' a b'.repeat(40_000)}\n`],
])('the output and the log are named if %s', async (_, text) => {
  expect((await seenOf(text + requests)).unread).toEqual(["your app's output", 'app.log']);
});

test('nothing is named if no line that looks like an error is left out', async () => {
  const text = `${'redis GET cart\n'.repeat(5000)}${'a b '.repeat(50_000)}\n${requests}`;
  expect(await seenOf(text)).toEqual({ errors: [], unread: undefined });
});
