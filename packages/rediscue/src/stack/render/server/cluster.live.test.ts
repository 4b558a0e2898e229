import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const hosts = ['a', 'b', 'c', 'd'];
const id = (name: string): string => name.repeat(40);

/** The commands with which a server changes its cluster table. Leaves out those that only ask. */
function commandsFor(nodes: readonly string[], call = 'watch'): string[] {
  const script = `
    REDISCUE_NODES='${hosts.map((host) => `${host}:6379`).join(' ')}' REDISCUE_HOST=a self=a:6379 first=a:6379
    . '${join(import.meta.dirname, 'cluster.sh')}'
    say() { :; }
    ask() { echo "$2"; }
    table() { reply='${nodes.join('\n')}'; }
    waiting() { echo WAIT; exit; }
    ${call}`;
  const { stdout, stderr } = spawnSync('sh', ['-c', script], { encoding: 'utf8' });
  expect(stderr).toBe('');
  return stdout.split('\n').filter((line) => /^(CLUSTER|WAIT)/.test(line));
}

const whole = [
  `${id('a')} 10.0.0.1:6379@16379,a myself,master - 0 0 1 connected 0-8191`,
  `${id('b')} 10.0.0.2:6379@16379,b master - 0 1 2 connected 8192-16383`,
  `${id('c')} 10.0.0.3:6379@16379,c slave ${id('a')} 0 1 1 connected`,
];
const last = `${id('d')} 10.0.0.4:6379@16379,d slave ${id('b')} 0 1 2 connected`;
const nameless = `${id('e')} 10.0.0.9:6379@16379 master,fail - 1 1 0 connected`;

test('a whole cluster is left alone', () => {
  expect(commandsFor([...whole, last])).toEqual([]);
});

test('a server that came back under a new name is forgotten under the old one', () => {
  expect(
    commandsFor([...whole, last, `${id('e')} 10.0.0.9:6379@16379,d slave,fail ${id('b')} 1 1 2 connected`]),
  ).toEqual([`CLUSTER FORGET ${id('e')}`]);
});

test('a failed server without a name is forgotten once all others are there', () => {
  expect(commandsFor([...whole, last, nameless])).toEqual([`CLUSTER FORGET ${id('e')}`]);
  expect(commandsFor([...whole, nameless])).toEqual([]);
});

test('a replica that is down is not taken for another server of its machine', () => {
  const down = (address: string, flags: string) => `${id('e')} ${address},d ${flags} ${id('b')} 1 1 2 connected`;
  expect(commandsFor([...whole, last, down('10.0.0.4:6380@16380', 'slave,fail')])).toEqual([]);
  expect(commandsFor([...whole, last, down(':0@0', 'slave,noaddr')])).toEqual([`CLUSTER FORGET ${id('e')}`]);
});

test('an empty server only waits for a successor if it was the primary itself', () => {
  expect(commandsFor(whole, 'wait_for_successor')).toEqual(['WAIT']);
  expect(commandsFor(whole, 'self=a:6380; wait_for_successor')).toEqual([]);
});

test('servers meet by IPv6 addresses', () => {
  const ask = `ask() { echo "$2"; reply='id=3 laddr=[fd00::2]:6379 fd=8'; }`;
  expect(commandsFor([], `${ask}; meet b:6379`)).toEqual(['CLUSTER MEET fd00::2 6379']);
});
