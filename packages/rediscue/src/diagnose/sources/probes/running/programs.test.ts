import { expect, test } from 'vitest';
import { isTool } from './programs.ts';

const python =
  '/Applications/Xcode.app/Contents/Developer/Library/Frameworks/Python3.framework/Versions/3.9/bin/python3';
const ofCursor = '/Applications/Cursor.app/Contents/Resources/app';

test.each<[string[], boolean]>([
  [[python, 'app.py'], false],
  [['/Users/ann/Library/Application Support/JetBrains/WebStorm/node/bin/node', 'app.js'], false],
  [['/Applications/MAMP/bin/php/bin/php', '/Applications/MAMP/htdocs/shop/worker.php'], false],
  [[python, '-m', 'pytest'], true],
  [[`${ofCursor}/helpers/node`, '--max-old-space-size=3072', `${ofCursor}/tsserver.js`], true],
  [['node', `${ofCursor}/tsserver.js`], true],
  [['/Applications/Redis Insight.app/Contents/MacOS/Redis Insight'], true],
])('%j is a tool: %s', (words, is) => {
  const process = { pid: 2, parent: 1, uid: 501, startedAtMs: null, isElsewhere: false };
  expect(isTool({ ...process, executable: words[0] ?? '', words })).toBe(is);
});
