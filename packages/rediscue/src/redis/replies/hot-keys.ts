import type { Reply } from '../resp.ts';
import { fields, list, number } from './shape.ts';

/** A run of HOTKEYS. Its numbers are those of one command in `ratio`. */
export interface HotKeys {
  isActive: boolean;
  ratio: number;
  /** By the server's clock, in milliseconds since 1970. */
  startedAt: number;
  durationMs: number;
  byMicros: [key: Buffer, micros: number][];
  byBytes: [key: Buffer, bytes: number][];
}

const maxKeys = 64;

/** HOTKEYS GET. Null if the server has no run. */
export function parseHotKeys(reply: Reply): HotKeys | null | undefined {
  if (reply === null) return null;
  const run = fields(list(reply)?.[0]);
  const [active, ratio, startedAt, durationMs] = [
    'tracking-active',
    'sample-ratio',
    'collection-start-time-unix-ms',
    'collection-duration-ms',
  ].map((name) => number(run?.get(name)));
  if (active === undefined || ratio === undefined || startedAt === undefined || durationMs === undefined)
    return undefined;
  const pairs = (name: string) =>
    (list(run?.get(name)) ?? []).slice(0, 2 * maxKeys).flatMap((key, at, all): [Buffer, number][] => {
      const value = number(all[at + 1]);
      return at % 2 === 0 && Buffer.isBuffer(key) && value !== undefined ? [[key, value]] : [];
    });
  const keys = { byMicros: pairs('by-cpu-time-us'), byBytes: pairs('by-net-bytes') };
  return { isActive: active === 1, ratio, startedAt, durationMs, ...keys };
}
