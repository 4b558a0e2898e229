import { expect, test } from 'vitest';
import { serviceSyntax, unitSyntax, withRole } from './role-option.ts';

const syntax = serviceSyntax({ service: 'b', program: 'redis-server' }, 'redis-server');
const compose = (command: string) =>
  `services:\n  b:\n    image: redis\n${command && `    command:${command}\n`}  c:\n    command: --replicaof a 1 # stays\n`;

test.each([
  [' redis-server --replicaof a 6379', ' redis-server'],
  [' redis-server --save "" --slaveof "a 6379" --hz 5 # why', ' redis-server --save "" --hz 5 # why'],
  [' --replicaof a 6379', ' redis-server'],
  [' "--replicaof a 6379"', ' "redis-server"'],
  [' ["--replicaof", "a", "6379"]', ' [redis-server]'],
  [' ["redis-server", "--replicaof", "a", "6379", "--hz", "5"]', ' ["redis-server", "--hz", "5"]'],
  ['\n      - redis-server\n      - --replicaof\n      - a\n      - "6379"', '\n      - redis-server'],
  [' >\n      redis-server\n      --replicaof a 6379\n      --hz 5', ' >\n      redis-server\n      --hz 5'],
  [` sh -c 'redis-server --hz 5 --replicaof a 6379'`, ` sh -c 'redis-server --hz 5'`],
])('a service loses its role, and an undo writes it as it was:%s', (before, after) => {
  const promoted = withRole(compose(before), syntax, '');
  expect(promoted).toBe(compose(after));
  const moved = withRole(promoted ?? '', syntax, '192.0.2.1 6379', compose(before));
  expect(withRole(moved ?? '', syntax, 'a 6379', compose(before))).toBe(compose(before));
});

test.each([
  ['', ' redis-server --replicaof a 6379'],
  [' redis-server r.conf --hz 5', ' redis-server r.conf --replicaof a 6379 --hz 5'],
  [' ["redis-server"]', ' ["redis-server", "--replicaof", "a", "6379"]'],
])('a service gets a role, and an undo removes it:%s', (before, after) => {
  expect(withRole(compose(before), syntax, 'a 6379')).toBe(compose(after));
  expect(withRole(compose(after), syntax, '', compose(before))).toBe(compose(before));
});

test('an undo keeps what somebody has edited since', () => {
  expect(withRole(compose(' redis-server --hz 9'), syntax, 'a 6379', compose(' redis-server --slaveof a 6379'))).toBe(
    compose(' redis-server --replicaof a 6379 --hz 9'),
  );
});

test('a role that a script computes is for a person to edit', () => {
  expect(withRole(compose(` sh -c 'redis-server --replicaof $$(cat primary) 6379'`), syntax, '')).toBeNull();
});

test.each([' /start.sh', ` sh -c 'if [ -e a ]; then redis-server --replicaof a 1; else redis-server; fi'`])(
  'no role is added where it may not reach the server:%s',
  (command) => expect(withRole(compose(command), syntax, 'z 1')).toBeNull(),
);

const unit = (command: string) => `[Service]\nExecStart=\nExecStart=${command}\nExecStop=/bin/true\n`;

test.each([
  ['/bin/redis-server \\\n  --replicaof a 1 \\\n  --hz 5', '', unit('/bin/redis-server \\\n  --hz 5')],
  ['/bin/redis-server --slaveof a 1 --hz 5', 'b 2', unit('/bin/redis-server --hz 5 --replicaof b 2')],
  ['/opt/start.sh', 'b 2', null],
  ['/bin/redis-server \\\n# why\n  --hz 5', 'b 2', null],
  ['/bin/redis-server \\\n# why\n  --replicaof a 1', '', null],
])('a unit with %j gets the role %j', (command, role, expected) => {
  expect(withRole(unit(command), unitSyntax, role)).toBe(expected);
});
