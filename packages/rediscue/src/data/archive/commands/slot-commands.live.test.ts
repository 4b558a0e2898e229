import { expect, test } from 'vitest';
import { startServer, World } from '../../../../../../testbed/index.ts';
import { encodeCommands, RespDecoder, slotOf } from '../../../redis/index.ts';
import { SlotImports } from './slot-commands.ts';
import { translated } from './translate.ts';

const streamOf = (...lines: string[]): Buffer => encodeCommands(lines.map((line) => line.split(' ')));

async function* inPieces(bytes: Buffer): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += 7) yield bytes.subarray(at, at + 7);
}

test('a server that is no cluster node replays what cluster nodes replicate when slots move', async () => {
  await using world = new World();
  const client = await (await startServer(world)).client();
  const names = [...Array.from({ length: 200 }, (_, index) => `key:${index}`), '{a}1', 'x{a}{b}', '{}a', 'a{', 'é'];
  const [tagged, other] = [slotOf(Buffer.from('a')), slotOf(Buffer.from('é'))];
  const fill = `MSET ${names.map((name) => `${name} 1`).join(' ')}`;
  const stream = streamOf(
    ...[fill, 'SELECT 2', fill, 'CLUSTER SYNCSLOTS ACK'],
    ...[`TRIMSLOTS RANGES 2 0 8000 ${other} ${other}`, `cluster flushslot ${tagged} async`],
  );
  const decoder = new RespDecoder();
  for await (const bytes of translated(inPieces(stream), { nameFor: async () => null }))
    for (const command of decoder.push(bytes)) await client.quietly(...(command as Buffer[]));
  expect(Number(await client.info('total_error_replies'))).toBe(0);
  const kept = names.filter((name) => {
    const slot = slotOf(Buffer.from(name));
    return slot > 8000 && slot !== tagged && slot !== other;
  });
  for (const database of ['0', '2']) {
    await client.call('SELECT', database);
    const found = (await client.call('KEYS', '*')) as Buffer[];
    expect(found.map(String).toSorted()).toEqual(kept.toSorted());
  }
});

test.each([
  ['Valkey', 'ESTABLISH SOURCE node NAME job SLOTSRANGE 0 9', 'FINISH STATE SUCCESS NAME job MESSAGE none'],
  ['Redis', 'CONF ASM-TASK job:a:b:import:connecting:0-9', 'CONF ASM-TASK job:a:b:import:failed:0-9'],
])('%s imports slots until it says that it has finished', (_, first, last) => {
  const imports = new SlotImports();
  const after = (step: string) => {
    imports.read(streamOf(`CLUSTER SYNCSLOTS ${step}`, 'SET a 1'));
    return imports.isImporting;
  };
  const steps = ['CONF ASM-TASK out:a:b:migrate:wait-rdbchannel:0-9', first, 'ACK', last];
  expect(steps.map(after)).toEqual([false, true, true, false]);
});
