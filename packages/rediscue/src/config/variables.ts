import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { decodeText } from '../common/files/text-file.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

/** The variables that rediscue.yaml may refer to: the environment, then the env files beside it. */
export function variablesOf(folder: string, environment: Variables): Variables {
  const defined = Object.entries(environment).filter(([, value]) => value !== undefined);
  return {
    ...variablesIn(join(folder, '.env')),
    ...variablesIn(join(folder, '.env.local')),
    ...Object.fromEntries(defined),
  };
}

/** None if the file can't be read. */
export function variablesIn(file: string): Variables {
  try {
    return parseEnv(decodeText(readFileSync(file))) as Variables;
  } catch {
    return {};
  }
}
