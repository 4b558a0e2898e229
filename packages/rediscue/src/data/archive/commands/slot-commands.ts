import { slotImportIn } from '../../../redis/rdb/index.ts';
import { CommandScanner } from './command-scanner.ts';

/**
 * Deletes the keys of slots in all databases. It gets the arguments of `TRIMSLOTS RANGES 1 0 4000`, of `CLUSTER
 * FLUSHSLOT 7`, or of `CLUSTER SYNCSLOTS`, which changes no data. It runs in the replication stream, because a replica
 * hides expired keys from all other connections.
 */
export const slotScript = `
local doomed, kind = {}, string.upper(ARGV[1] or '')
if kind == 'FLUSHSLOT' then doomed[tonumber(ARGV[2])] = true
elseif kind == 'RANGES' then
  for at = 3, #ARGV - 1, 2 do for slot = tonumber(ARGV[at]), tonumber(ARGV[at + 1]) do doomed[slot] = true end end
elseif kind == 'SYNCSLOTS' then return
else return redis.error_reply('unknown command for slots') end
local crcs = {}
for byte = 0, 255 do
  local crc = byte * 256
  for _ = 1, 8 do crc = bit.band(bit.bxor(crc * 2, crc >= 0x8000 and 0x1021 or 0), 0xffff) end
  crcs[byte] = crc
end
local function slotOf(key)
  local from, to, crc = 1, #key, 0
  local open = string.find(key, '{', 1, true)
  local close = open and string.find(key, '}', open + 1, true)
  if close and close > open + 1 then from, to = open + 1, close - 1 end
  for at = from, to do
    crc = bit.bxor(bit.band(crc * 256, 0xffff), crcs[bit.bxor(bit.rshift(crc, 8), string.byte(key, at))])
  end
  return crc % 16384
end
for database in string.gmatch(redis.call('INFO', 'keyspace'), 'db(%d+):') do
  redis.call('SELECT', database)
  local cursor = '0'
  repeat
    local page = redis.call('SCAN', cursor, 'COUNT', 1000)
    cursor = page[1]
    for _, key in ipairs(page[2]) do if doomed[slotOf(key)] then redis.call('UNLINK', key) end end
  until cursor == '0'
end`;

/** Cluster nodes replicate these when slots move as a whole (Redis 8.4, Valkey 9). Other servers refuse them. */
export const slotCommands: ReadonlySet<string> = new Set(['CLUSTER', 'TRIMSLOTS']);

/** Follows a stream, and knows whether its server is importing slots. Their keys are then in two shards. */
export class SlotImports {
  readonly #scanner = new CommandScanner({ wants: (name) => (name === 'CLUSTER' ? 6 : null) });
  readonly #open = new Set<string>();

  get isImporting(): boolean {
    return this.#open.size > 0;
  }

  read(bytes: Buffer): void {
    for (const command of this.#scanner.scan(bytes)) {
      const [, step, ...rest] = command.arguments.map(String);
      // Valkey: ESTABLISH SOURCE node NAME name, and FINISH STATE state NAME name.
      if (step === 'ESTABLISH') this.#open.add(rest[3] ?? '');
      else if (step === 'FINISH') this.#open.delete(rest[3] ?? '');
      else if (step === 'CONF' && rest[0] === 'ASM-TASK') this.#readTask(rest[1] ?? '');
    }
  }

  #readTask(task: string): void {
    const found = slotImportIn(task);
    if (found?.isFinished) this.#open.delete(found.name);
    else if (found) this.#open.add(found.name);
  }
}
