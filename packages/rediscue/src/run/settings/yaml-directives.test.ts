import { expect, test } from 'vitest';
import { commandOption, stackDirective, withEdits } from './yaml-directives.ts';

const inStack = (text: string) => {
  const edits = stackDirective(text, 'maxmemory', '2gb');
  return edits === null ? null : withEdits(text, edits);
};

test.each([
  ['stack:\n  directives:\n    maxmemory: 1gb # ours\n', 'stack:\n  directives:\n    maxmemory: 2gb # ours\n'],
  ['stack:\n  directives:\n    hz: 20\n', 'stack:\n  directives:\n    maxmemory: 2gb\n    hz: 20\n'],
  ['stack:\n  directives: { hz: 20 }\n', 'stack:\n  directives: { maxmemory: 2gb, hz: 20 }\n'],
  ['stack:\n    port: 7000\n', 'stack:\n    directives:\n      maxmemory: 2gb\n    port: 7000\n'],
  ['# mine\napp:\n  log: x\n', '# mine\nstack:\n  directives:\n    maxmemory: 2gb\n\napp:\n  log: x\n'],
  ['# mine\n', '# mine\nstack:\n  directives:\n    maxmemory: 2gb\n'],
  ['stack: &all\n  hz: 1\nother: *all\nstack: [\n', null],
])('a directive of a stack goes into %j', (before, after) => {
  expect(inStack(before)).toBe(after);
});

const compose = (command: string, after = '') =>
  `services:\n  cache:\n    image: redis:7.2\n${command}    restart: always\n${after}`;
const inCommand = (text: string) => {
  const edits = commandOption(text, { service: 'cache', name: 'maxmemory', value: '2gb', program: 'redis-server' });
  return edits === null ? null : withEdits(text, edits);
};

test.each([
  ['', '    command: redis-server --maxmemory 2gb\n'],
  ['    command: redis-server\n', '    command: redis-server --maxmemory 2gb\n'],
  ['    command: redis-server --maxmemory 1gb --hz 20\n', '    command: redis-server --maxmemory 2gb --hz 20\n'],
  [
    '    command: redis-server /c.conf --requirepass s3cret\n',
    '    command: redis-server /c.conf --maxmemory 2gb --requirepass s3cret\n',
  ],
  ['    command: ["redis-server", "--maxmemory", "1gb"]\n', '    command: ["redis-server", "--maxmemory", "2gb"]\n'],
  ['    command: [redis-server, --hz, "20"]\n', '    command: [redis-server, "--maxmemory", "2gb", --hz, "20"]\n'],
  [
    '    command:\n      - redis-server\n      - --hz\n      - "20"\n',
    '    command:\n      - redis-server\n      - --maxmemory\n      - "2gb"\n      - --hz\n      - "20"\n',
  ],
  [
    "    command: sh -c 'redis-server --requirepass $$PASS'\n",
    "    command: sh -c 'redis-server --maxmemory 2gb --requirepass $$PASS'\n",
  ],
  ['    command: redis-server --maxmemory ${LIMIT:-1gb}\n', null],
  ['    command: [redis-server, --maxmemory 1gb]\n', '    command: [redis-server, --maxmemory 2gb]\n'],
  ['    command: [sh, -c, exec redis-server]\n', '    command: [sh, -c, exec redis-server --maxmemory 2gb]\n'],
  ['    command: sh -c "sysctl --system && redis-server"\n', null],
  ['    command: sh -c "redis-server & ./seed && wait"\n', null],
])('an option of a compose service goes into %j', (before, after) => {
  expect(inCommand(compose(before))).toBe(after === null ? null : compose(after));
});
