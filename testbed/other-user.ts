import { realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

const clone = realpathSync(join(import.meta.dirname, '..'));

/** The outermost folder on the way to `path` that other users may not enter; null if there is none. */
function closedFolder(path: string): string | null {
  const outer = dirname(path) === path ? null : closedFolder(dirname(path));
  return outer ?? (statSync(path).mode & 0o001 ? null : path);
}

/** Covers the closed folder with an open one, and mounts the clone's code at its usual path in it. */
const reopen = `
  closed=$1 clone=$2 start=$PWD mask=$(umask); shift 2
  cd "$clone"; umask 022
  mount -t tmpfs -o mode=755 tmpfs "$closed"
  for entry in node_modules packages; do
    mkdir -p "$clone/$entry"
    mount --no-canonicalize --rbind "$entry" "$clone/$entry"
  done
  cp package.json "$clone/"; cd "$start"; umask "$mask"
  exec "$@"`;

/**
 * Words that run a program as `nobody`, or as the user with this ID, who can read this clone and its Node.js. If the
 * clone is in a folder of mode 700, the program gets a mount namespace in which that folder is open. Needs the
 * capability `readableClone`.
 */
export function asNobody(id = 65_534): [program: string, ...words: string[]] {
  const setpriv = ['setpriv', `--reuid=${id}`, `--regid=${id}`, '--clear-groups'] as const;
  const closed = closedFolder(clone);
  if (closed === null) return [...setpriv];
  return ['unshare', '--mount', 'sh', '-ec', reopen, 'sh', closed, clone, ...setpriv];
}
