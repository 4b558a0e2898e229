import { expect, test } from 'vitest';
import { withValkeyTools } from './valkey-tools.ts';

test.each([
  ['redis-cli PING && redis-cli SAVE', 'valkey-cli PING && valkey-cli SAVE'],
  ['echo y | sudo redis-check-aof --fix /redis-cli', 'echo y | sudo valkey-check-aof --fix /redis-cli'],
  ['docker exec cache redis-cli PING', 'docker exec cache redis-cli PING'],
])('%s', (line, wanted) => expect(withValkeyTools(line)).toBe(wanted));
