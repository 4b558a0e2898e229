import { primaryName, type Topology } from '../stack.ts';
import type { Access } from './access.ts';

/**
 * A shell script that runs redis-cli at the current primary, logged in as `app`. The password is in no argument list:
 * redis-cli reads it from the environment, and the script fills that from the file beside it.
 */
export function cliScript({ topology, host, tls, entryPoints }: Access): string {
  const ports = entryPoints.map(({ port }) => port).join(' ');
  const options = `--user app${tls ? ' --tls --cacert "$REDIS_TLS_CA_FILE"' : ''} -h ${host}`;
  const only = `${options} -p ${ports}`;
  // A member that hangs must not block the next one. BUSY or MISCONF is an answer too.
  const find: Record<Topology, string[]> = {
    standalone: [`set -- ${only} "$@"`, `[ -z "$(briefly "$cli" ${only} ping 2>/dev/null)" ] || exec "$cli" "$@"`],
    replicated: [
      `for door in ${ports}; do`,
      `  port=$(briefly "$cli" ${options} -p "$door" sentinel get-master-addr-by-name ${primaryName} 2>/dev/null ` +
        '| sed -n 2p)',
      `  [ -z "$port" ] || exec "$cli" ${options} -p "$port" "$@"`,
      'done',
    ],
    cluster: [
      "for wanted in PONG '?*'; do",
      `  for door in ${ports}; do`,
      `    case $(briefly "$cli" ${options} -p "$door" ping 2>/dev/null) in`,
      `      $wanted) exec "$cli" ${options} -c -p "$door" "$@" ;;`,
      '    esac',
      '  done',
      'done',
    ],
  };
  const server = topology === 'replicated' ? "this stack's primary, whichever node that is now" : 'this stack';
  return `${[
    '#!/bin/sh',
    `# redis-cli at ${server}. Written by \`rediscue up\`.`,
    'set -a',
    '. "$(dirname "$0")/connect.env"',
    'cli=$(command -v redis-cli || command -v valkey-cli) || { echo "redis-cli is not installed" >&2; exit 127; }',
    // macOS has no `timeout`.
    'briefly() {',
    '  "$@" & asking=$!',
    '  (sleep 2; kill "$asking") >/dev/null 2>&1 & timer=$!',
    '  wait "$asking"; kill "$timer"',
    '}',
    ...find[topology],
    'echo "No server answers. Find out why: rediscue status" >&2',
    'exit 1',
  ].join('\n')}\n`;
}
