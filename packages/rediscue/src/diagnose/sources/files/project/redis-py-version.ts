import type { Files } from '../reading.ts';

const manifests = /(?:^|\/)(?:requirements[^/]*\.txt|pyproject\.toml|Pipfile)$/;
/** `redis[hiredis]>=8.1`, or Poetry's `redis = "^8.1"`. Without a lower bound, any version may be installed. */
const required =
  /(?:^|["'])redis(?:\[\w+\])?(?=\s*(?:[=<>~!"';#]|$))\s*(?:=\s*"\^?(?=\d)|(?:=\s*")?(?:==|>=|~=))?\s*(\d+)?/gm;

/**
 * Since version 8, redis-py logs in with `HELLO 3 AUTH default …`, which a server without a password accepts. Code can
 * still ask for the old protocol.
 */
export function logsInWithHello({ paths, text }: Files): boolean {
  const majors = paths
    .filter((path) => manifests.test(path))
    .flatMap((path) => [...(text(path) ?? '').matchAll(required)].map(([, major]) => Number(major ?? 0)));
  if (majors.length === 0 || majors.some((major) => major < 8)) return false;
  return !paths.some((path) => path.endsWith('.py') && /protocol["']?\s*[=:]\s*["']?2\b/.test(text(path) ?? ''));
}
