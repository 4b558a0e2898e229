import type { RedisConf } from '../../../diagnose/sources/files/redis-conf/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { askPrimaries } from '../../backup/sources/ask-primaries.ts';
import { usualNameIn } from './ask-command.ts';

/**
 * Finds the usual name of a command that the archived server has under another one. The configuration file says it, and
 * so does the server itself, if it is the one that is restored to.
 */
export function usualNames(
  conf: RedisConf | null,
  target: Target | null,
  signal: AbortSignal,
): (name: string) => Promise<string | null> {
  const renamed = conf?.directives.filter((directive) => directive.name === 'rename-command') ?? [];
  return async (name) => {
    const inFile = renamed.find(({ values }) => values[1]?.toUpperCase() === name.toUpperCase())?.values[0];
    if (inFile !== undefined || target === null) return inFile ?? null;
    for await (const { replies } of askPrimaries(target, [['COMMAND', 'INFO', name]], signal))
      return usualNameIn(replies[0] ?? null);
    return null;
  };
}
