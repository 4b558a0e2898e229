import { parseClientList } from '../../../redis/index.ts';
import type { Reading } from './reading.ts';

/** A reading at so many seconds. `commands` has calls and microseconds; `clients` has fields of CLIENT LIST. */
export function reading(
  seconds: number,
  commands: Record<string, [calls: number, micros: number]>,
  clients: readonly string[] | null,
  info: Record<string, number | string> = {},
): Reading {
  const stats = Object.entries({ info: [1, 50], ...commands }).map(([name, [calls, micros]]) => [
    `cmdstat_${name}`,
    `calls=${calls},usec=${micros},rejected_calls=0,failed_calls=0`,
  ]);
  const fields = [...Object.entries({ run_id: 'a', total_connections_received: 9, ...info }), ...stats];
  const lines = clients?.map((each, id) => `id=${id} addr=192.0.2.1:${5000 + id} age=99 idle=0 user=default ${each}`);
  return {
    atMs: seconds * 1000,
    info: new Map(fields.map(([name, value]) => [String(name), String(value)])),
    clients: lines === undefined ? null : (parseClientList(Buffer.from(lines.join('\n'))) ?? null),
  };
}
