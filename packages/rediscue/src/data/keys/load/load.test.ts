import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { type Command, RedisError } from '../../../redis/index.ts';
import type { LiveServer } from '../live/server.ts';
import { nameOf } from './commands.ts';
import { loadCommands } from './load.ts';

function shard(from: number, to: number) {
  const names: string[] = [];
  const once: LiveServer['once'] = async (commands: readonly Command[]) => {
    names.push(...commands.map(nameOf));
    return commands.map((words) => (nameOf(words) === 'FLUSHALL' ? new RedisError('NOPERM') : 'OK'));
  };
  return { names, server: { once } as LiveServer, slots: [[from, to] as const] };
}

it('sends a command to the shard of its key, and a flush or a transaction to all', async () => {
  const shards = [shard(0, 15_000), shard(15_001, 16_383)] as const;
  const file = Readable.from([Buffer.from('FLUSHALL\nMULTI\nSET a 1\nDISCARD\nXGROUP CREATE a g $\n')]);
  const done = await loadCommands(file, shards, new AbortController().signal, () => undefined);
  expect(done).toMatchObject({ commands: 5, failed: 1 });
  expect(shards.map(({ names }) => names.join(' '))).toEqual([
    'FLUSHALL MULTI DISCARD',
    'FLUSHALL MULTI SET DISCARD XGROUP',
  ]);
});

it('discards a transaction with a command that it refuses to send', async () => {
  const only = shard(0, 16_383);
  const file = Readable.from([Buffer.from('MULTI\nDEL a\nSET a "1\nEXEC\nMULTI\nSET b 1\nEXEC\n')]);
  await loadCommands(file, [only], new AbortController().signal, () => undefined);
  expect(only.names.join(' ')).toBe('MULTI DEL DISCARD MULTI SET EXEC');
});

it('lets a later copy of a key replace its first one, but no key that existed', async () => {
  const sent: string[] = [];
  const once: LiveServer['once'] = async (commands: readonly Command[]) => {
    sent.push(...commands.map((words) => words.join(' ')));
    return commands.map(([, key]) => (String(key) === 'live' ? new RedisError('BUSYKEY it exists') : 'OK'));
  };
  const lines = ['live 0 a', 'gone 0 a', 'live 0 b', 'gone 0 b'].map((each) => `RESTORE ${each} REPLACE\n`);
  const file = Readable.from([Buffer.from(`${lines.join('')}PEXPIREAT live 5\n`)]);
  const only = { server: { once } as LiveServer, slots: null };
  const done = await loadCommands(file, [only], new AbortController().signal, () => undefined);
  expect(done).toMatchObject({ failed: 0, left: 1 });
  expect(sent).toEqual(['RESTORE live 0 a', 'RESTORE gone 0 a', 'RESTORE gone 0 b REPLACE']);
});

it('also if the same database is selected again in between', async () => {
  const sent: string[] = [];
  const once: LiveServer['once'] = async (commands: readonly Command[]) => {
    sent.push(...commands.map((words) => words.join(' ')));
    return commands.map(() => 'OK');
  };
  const lines = ['0 a', '0 b', '1 c'].map((each) => `SELECT ${each[0]}\nRESTORE key 0 ${each[2]} REPLACE\n`);
  const only = { server: { once } as LiveServer, slots: null };
  await loadCommands(
    Readable.from([Buffer.from(lines.join(''))]),
    [only],
    new AbortController().signal,
    () => undefined,
  );
  expect(sent.filter((each) => each.endsWith('REPLACE'))).toEqual(['RESTORE key 0 b REPLACE']);
});

it('deletes no key because it was missing when a restore wanted to save it', async () => {
  const sent: string[] = [];
  const once: LiveServer['once'] = async (commands: readonly Command[]) =>
    commands.map((words) => sent.push(words.join(' ')));
  const only = { server: { once } as LiveServer, slots: null };
  const file = Readable.from([Buffer.from('unLINK newer\nUNLINK meant\n')]);
  await loadCommands(file, [only], new AbortController().signal, () => undefined);
  expect(sent).toEqual(['UNLINK meant']);
});
