import { basename, join } from 'node:path/posix';

/** The file that a plain `cp` copies; null for any other command, and for one that may keep an existing file. */
export function copyIn([program, ...rest]: readonly (string | null)[]): { source: string; target: string } | null {
  const [source, target, ...more] = rest.filter((word) => !/^-[afLpv]+$/.test(word ?? ''));
  if (basename(program ?? '') !== 'cp' || !source || !target || more.length > 0) return null;
  return { source, target: target.endsWith('/') ? join(target, basename(source)) : target };
}
