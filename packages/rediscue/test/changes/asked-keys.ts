// Whether the keys are as a command has asked.
import { type Difference, dataDifferences } from './differences.ts';
import { type Items, weekMs, withoutTtl, withTtl } from './items.ts';
import type { Scene } from './scene.ts';
import type { Stage } from './stage.ts';

const prefixIn = (command: string): string => /(\S+)\*/.exec(command)?.[1] ?? '';
const setsTtls = (command: string): boolean => /^(keys expire|run shorten-expiry) /.test(command);

/** The data that the command would leave if no app wrote. Null: it asks for none. */
function wantedBy({ command, files = {} }: Scene, before: Items, backup: Items): Items | null {
  const isChosen = ([name]: [string, string]) => name.startsWith(prefixIn(command));
  if (/^(keys delete|run delete-keys) /.test(command)) return new Map([...before].filter((item) => !isChosen(item)));
  if (setsTtls(command)) {
    const expiring = [...before]
      .filter(isChosen)
      .map(([name, value]) => [name, withTtl(withoutTtl(value), 0)] as const);
    return new Map([...before, ...expiring]);
  }
  if (command.startsWith('keys load ')) {
    const lines = Object.values(files)
      .join('')
      .matchAll(/^SET (\S+) (\S+)$/gm);
    return new Map([...before, ...Array.from(lines, ([, name = '', value = '']) => [name, value] as const)]);
  }
  if (!/^(backup restore|run restore-backup)/.test(command)) return null;
  if (!command.includes('--keys')) return backup;
  const restored = [...backup].filter(isChosen);
  return new Map(command.includes('--overwrite') ? [...before, ...restored] : [...restored, ...before]);
}

export function keysNotAsAsked(scene: Scene, before: Items, backup: Items, found: Items): Difference[] {
  const wanted = wantedBy(scene, before, backup);
  return wanted === null ? [] : dataDifferences(wanted, found);
}

/** By default, keys expire within a day, spread over the last fifth of the time. */
export function isTtlAsAsked(command: string, ttlMs: number, elapsedMs: number): boolean {
  const askedMs = Number(/\bin[ =](\d+)h/.exec(command)?.[1] ?? 24) * 3_600_000;
  return ttlMs <= askedMs && ttlMs >= askedMs * 0.8 - elapsedMs;
}

/** The keys that have got a TTL since `sinceMs`, but a wrong one. */
export async function ttlsNotAsAsked(stage: Stage, command: string, sinceMs: number): Promise<Difference[]> {
  if (!setsTtls(command)) return [];
  const wrong: Difference[] = [];
  for (const primary of await stage.primaries())
    await stage.on(primary, async (redis) => {
      const keys = await redis.keys(`${prefixIn(command)}*`);
      const ttls = await Promise.all(keys.map(async (name) => ({ name, ms: await redis.pttl(name) })));
      for (const { name, ms } of ttls)
        if (ms >= 0 && ms <= weekMs && !isTtlAsAsked(command, ms, Date.now() - sinceMs))
          wrong.push({ kind: 'ttl', name, port: null, expected: command, found: `${ms} ms` });
    });
  return wrong;
}
