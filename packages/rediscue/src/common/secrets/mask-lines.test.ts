import { expect, test } from 'vitest';
import { maskLines } from './mask-lines.ts';

test.each([
  ['  REDIS_PASSWORD: blue horse staple\r\n  HOST: a', '  REDIS_PASSWORD: ***\n  HOST: a'],
  ['  - REDIS_AUTH=blue horse', '  - REDIS_AUTH=***'],
  ['{ DB_PASS: blue horse, REDIS_HOST: cache }', '{ DB_PASS: ***, REDIS_HOST: cache }'],
  ['"password": "blue \\" horse", "port": 1', '"password": ***, "port": 1'],
  ["'password' => 'blue horse',", "'password' => ***,"],
  ['ENV REDIS_PASSWORD blue horse', 'ENV REDIS_PASSWORD ***'],
  ['url: postgres://u:sun/fl@wer 1@db/x', 'url: postgres://u:***@db/x'],
  ['- { name: REDIS_PASSWORD, value: "blue" }', '- { name: REDIS_PASSWORD, value: *** }'],
  ['- name: DB_PWD\n  value: blue\n- name: A\n  value: b', '- name: DB_PWD\n  value: ***\n- name: A\n  value: b'],
  ['variable "token" {\n  type = string\n  default = "blue"', 'variable "token" {\n  type = string\n  default = ***'],
  ['password: |\n  blue\n  horse\nport: 1', 'password: ***\n  ***\n  ***\nport: 1'],
  ['- --requirepass\n- blue\n- --port', '- --requirepass\n- ***\n- --port'],
  ['["redis-cli", "-a", "blue horse", "ping"]', '["redis-cli", "-a", ***, "ping"]'],
  ['redis-server --requirepass blue --port 1', 'redis-server --requirepass *** --port 1'],
  ['- REDIS_HOSTS=a:cache:6379:0:blue,b:cache:6379', '- REDIS_HOSTS=a:cache:6379:0:***,b:cache:6379'],
  ['value: "a:10.0.0.5:${PORT}:12:blue:horse"', 'value: "a:10.0.0.5:${PORT}:12:***"'],
])('hides the secret in %j', (text, shown) => expect(maskLines(text).join('\n')).toBe(shown));

test.each([
  'REDIS_URL=redis://cache:6379/0 # ask me@example.com',
  'REDIS_HOSTS=a:cache:6379:0:${REDIS_PASSWORD}',
  'bind 2600:1901:1234:0:38d7::1',
  'REDIS_PASSWORD_FILE: /run/secrets/redis',
  'REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli ping',
  'auth:\n  enabled: true',
  'REDIS_URL=redis://:${REDIS_PASSWORD}@redis:6379/0',
])('shows %j', (text) => expect(maskLines(text).join('\n')).toBe(text));
