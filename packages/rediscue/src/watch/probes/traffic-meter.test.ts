import { expect, test } from 'vitest';
import { parseClientList } from '../../redis/index.ts';
import { TrafficMeter } from './traffic-meter.ts';

const info = (gets: number, lists: number, runId = 'a') =>
  Buffer.from(
    `# Server\r\nrun_id:${runId}\r\nredis_version:7.2.0\r\ncmdstat_get:calls=${gets},usec=${gets}\r\n` +
      `cmdstat_slowlog|get:calls=${lists},usec=${lists}\r\n`,
  );
const clients = parseClientList(Buffer.from('id=1 addr=192.0.2.1:5000 name=shop age=99 idle=0 cmd=get\n')) ?? null;

test("a window ends with each list of clients, and leaves out the probe's own commands", () => {
  const meter = new TrafficMeter();
  expect(meter.read(0, info(1, 1), clients, 60_000)).toBeNull();
  meter.count([['SLOWLOG', 'GET', '1']]);
  expect(meter.read(60_500, info(50, 1), null, 60_000)).toBeNull();
  expect(meter.read(61_000, info(101, 2), clients, 60_000)).toMatchObject({
    commands: [{ command: 'GET', calls: 100 }],
    lines: [{ command: 'GET', client: { label: 'shop' } }],
  });
});

test('without a list of clients, commands are still ranked, but never across a restart', () => {
  const meter = new TrafficMeter();
  meter.read(0, info(1, 1), null, 60_000);
  expect(meter.read(60_000, info(9, 1), null, 60_000)?.lines).toMatchObject([{ calls: 8, client: null }]);
  expect(meter.read(120_000, info(99, 1, 'b'), null, 60_000)).toBeNull();
});
