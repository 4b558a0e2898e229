// The usual way to delete keys by hand: no count, no copy, no pause. Arguments: a port and a pattern.
import { Client } from '../testbed/client.ts';

const [port, pattern = ''] = process.argv.slice(2);
const client = await Client.open({ host: '127.0.0.1', port: Number(port) });
let cursor = '0';
do {
  const [next, keys] = (await client.call('SCAN', cursor, 'MATCH', pattern, 'COUNT', '1000')) as [Buffer, Buffer[]];
  if (keys.length > 0) await client.call('UNLINK', ...keys);
  cursor = String(next);
} while (cursor !== '0');
client.close();
