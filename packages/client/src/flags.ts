import { readFileSync, statSync } from 'node:fs';
import { parseEnv } from 'node:util';

const defaults = {
  /** Off: every block works as if Redis were away. */
  REDIS_ENABLED: true,
  ENABLE_DISTRIBUTED_STATE: true,
  ENABLE_CIRCUIT_BREAKER: true,
  ENABLE_CACHE_LAYER: true,
  ENABLE_TRACING: false,
};
export type Flag = keyof typeof defaults;

/** Returns `undefined` for a flag that it doesn't set. */
export type FlagReader = (name: Flag) => unknown;

const words: Record<string, boolean> = { true: true, 1: true, on: true, yes: true };
for (const word of ['false', '0', 'off', 'no']) words[word] = false;

let read: FlagReader = () => undefined;
const reported = new Set<string>();

/** Whether it is on, now: by the source of `setFlagSource`, else the environment, else its default. */
export function flag(name: Flag): boolean {
  return asBoolean(name, readSafely(name)) ?? asBoolean(name, process.env[name]) ?? defaults[name];
}

/**
 * Flags come from a function, or from a file like `.env` or `flags.json`, whose changes count within half a second.
 * `null` leaves only the environment.
 */
export function setFlagSource(source: string | FlagReader | null): void {
  if (typeof source === 'string') read = fileReader(source);
  else read = source ?? (() => undefined);
}

/** Compares the file's state when it is asked: a watcher can miss the change that comes right after the first read. */
function fileReader(file: string): FlagReader {
  let settings: Record<string, unknown> = {};
  let state = '';
  let checkedAt = Number.NEGATIVE_INFINITY;
  return (name) => {
    const now = performance.now();
    if (now - checkedAt > 500) {
      checkedAt = now;
      const found = statSync(file, { throwIfNoEntry: false });
      const current = found ? `${found.ino} ${found.size} ${found.ctimeMs}` : '';
      if (current !== state) settings = (found ? parseFile(file) : {}) ?? settings;
      state = current;
    }
    return Object.hasOwn(settings, name) ? settings[name] : undefined;
  };
}

function parseFile(file: string): Record<string, unknown> | null {
  try {
    // This also removes a byte order mark.
    const text = readFileSync(file, 'utf8').trimStart();
    return text.startsWith('{') ? JSON.parse(text) : { ...parseEnv(text) };
  } catch (error) {
    // It may be half written. The next change is read again.
    report(`Can't read the flags in ${file}, so they stay as they are: ${(error as Error).message}`);
    return null;
  }
}

/** A flag is asked for in each request, which must not fail because a flag service does. */
function readSafely(name: Flag): unknown {
  try {
    return read(name);
  } catch (error) {
    report(`Can't read the flag ${name}: ${String(error)}`);
    return undefined;
  }
}

function asBoolean(name: Flag, value: unknown): boolean | undefined {
  if (typeof value === 'boolean' || value === undefined || value === '') return value === '' ? undefined : value;
  const known = words[String(value).trim().toLowerCase()];
  if (known === undefined) report(`${name} must be true or false, not ${JSON.stringify(value)}. It is ignored.`);
  return known;
}

function report(text: string): void {
  if (reported.has(text) || reported.size >= 100) return;
  reported.add(text);
  process.emitWarning(text, 'RediscueWarning');
}
