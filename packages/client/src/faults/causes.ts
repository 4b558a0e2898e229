import type { Fault, Meaning, Step, Subject } from './fault.ts';

/** For each code: its meaning for an application, its root cause, and its fix. NAME and HOST are replaced. */
export const causes = {
  'config/redis-disabled': [
    'settings',
    'The flag REDIS_ENABLED is off, so this application does not use Redis.',
    'Turn the flag on again.',
  ],
  'network/name-not-found': [
    'away',
    'The host name `HOST` does not exist.',
    "Correct the host name in this client's address, or start the container that has this name.",
  ],
  'network/resolver-unreachable': [
    'away',
    'The DNS server does not answer, so `HOST` has no address.',
    'Check the network and the DNS server of this machine.',
  ],
  'network/nothing-listening': [
    'away',
    'Nothing is running on NAME.',
    "Start Redis there, or correct the port in this client's address.",
  ],
  'network/filtered': [
    'away',
    'Connections to NAME get no answer.',
    'Allow this port in the firewall or security group, or correct the address.',
  ],
  'network/unreachable': [
    'away',
    "The network can't reach NAME.",
    'Check the address and the route to it: VPN, VPC connector or container network.',
  ],
  'network/protected-mode': [
    'settings',
    'NAME accepts only clients on its own machine (protected mode).',
    'Set a password on the server: `requirepass`.',
  ],
  'network/not-redis': [
    'settings',
    'NAME answers, but is not Redis.',
    "Correct the port in this client's address: another program uses this one.",
  ],
  'network/connection-limit': [
    'wait',
    'NAME accepts no more connections.',
    'Close connections that nobody needs, or raise `maxclients` on the server.',
  ],
  'tls/server-expects-tls': [
    'settings',
    'NAME needs TLS, but this client connects without it.',
    'Use `rediss://` instead of `redis://`.',
  ],
  'tls/server-is-plaintext': [
    'settings',
    "NAME doesn't use TLS, but this client does.",
    'Use `redis://` instead of `rediss://`, or turn on TLS on the server.',
  ],
  'tls/untrusted-issuer': [
    'settings',
    'The certificate of NAME is not trusted.',
    'Give this client the certificate of your CA, in the TLS option `ca` or in NODE_EXTRA_CA_CERTS.',
  ],
  'tls/expired': ['settings', 'The certificate of NAME has expired.', 'Renew the certificate of the server.'],
  'tls/not-yet-valid': [
    'settings',
    'The certificate of NAME is not valid yet.',
    'Correct the clock of this machine, or the certificate of the server.',
  ],
  'tls/name-mismatch': [
    'settings',
    'The certificate of NAME is for another host name.',
    'Connect with a name that is in the certificate, or set the TLS option `servername`.',
  ],
  'tls/client-certificate-required': [
    'settings',
    'NAME asks for a client certificate.',
    'Give this client a certificate and its key, in the TLS options `cert` and `key`.',
  ],
  'tls/no-common-protocol': [
    'settings',
    'This client and NAME have no TLS version or cipher in common.',
    'Allow TLS 1.2 or 1.3 on the server: `tls-protocols`, `tls-ciphers`.',
  ],
  'auth/password-missing': [
    'settings',
    'NAME needs a password, but this client has none.',
    "Add the password to this client's URL or options.",
  ],
  'auth/password-wrong': [
    'settings',
    "NAME refuses this client's user name or password.",
    'Use the current password. Redis does not say whether the user or the password is wrong.',
  ],
  'auth/command-denied': [
    'settings',
    'The user of this client may not write to NAME.',
    'Allow it on the server (`ACL SETUSER`), or set `write: false` if this application only reads.',
  ],
  'config/database-out-of-range': [
    'settings',
    "This client's database number doesn't exist on NAME.",
    'Use database 0, or raise `databases` on the server.',
  ],
  'process/not-running': [
    'away',
    'NAME has closed the connection, because it stopped or restarted.',
    'Check whether Redis is running, and read its log.',
  ],
  'process/unresponsive': [
    'away',
    'NAME accepts connections but does not answer.',
    'Look for a slow command or a stopped process on the server, or restart it.',
  ],
  'process/loading': [
    'wait',
    'NAME is still loading its data.',
    'Wait until it has loaded, or give this application more time to start.',
  ],
  'process/busy-script': ['wait', 'A script blocks NAME.', 'Stop the script: `SCRIPT KILL` or `FUNCTION KILL`.'],
  'memory/full-noeviction': [
    'full',
    'The memory of NAME is full, so it refuses writes.',
    'Delete keys, raise `maxmemory`, or allow the server to evict keys.',
  ],
  'persistence/writes-blocked': [
    'full',
    'NAME refuses writes because it could not save its data.',
    "Free space on the server's disk, and read its log.",
  ],
  'replication/not-enough-replicas': [
    'full',
    'NAME refuses writes because too few replicas are connected.',
    'Start the replicas again, or lower `min-replicas-to-write`.',
  ],
  'replication/write-to-replica': [
    'moved',
    'NAME is a read-only replica.',
    'Use the address of the primary, or let the client ask Sentinel for it.',
  ],
  'replication/stale-refused': [
    'moved',
    'NAME is a replica that has lost its primary.',
    'Start the primary again, or fail over to a replica.',
  ],
  'sentinel/unknown-primary-name': [
    'settings',
    'Sentinel does not monitor a primary with the name that this client asks for.',
    'Use the name in `sentinel monitor` of sentinel.conf.',
  ],
  'sentinel/primary-down': [
    'away',
    'The primary NAME is down, and no replica has taken over.',
    'Start the primary again, or check why the Sentinels do not fail over.',
  ],
  'sentinel/unreachable-announcement': [
    'away',
    "Sentinel names the primary NAME, and this application can't reach it there.",
    'Let the server announce an address that its clients can reach: `replica-announce-ip`.',
  ],
  'sentinel/asked-as-redis': [
    'settings',
    'NAME is a Sentinel, but this client uses it as if it were Redis.',
    'Give this client the Sentinels and the name of the primary, or the address of the primary.',
  ],
  'cluster/client-not-cluster-aware': [
    'settings',
    'NAME is a cluster node, but this client is not for clusters.',
    'Use `createCluster` of node-redis, or `Cluster` of ioredis.',
  ],
  'cluster/slots-uncovered': [
    'away',
    'The cluster has lost a part of its keys, so it refuses commands.',
    'Start the missing nodes again.',
  ],
  'app/pool-exhausted': [
    'wait',
    'A blocking command such as BLPOP keeps this connection busy.',
    'Give blocking commands a client of their own: `client.duplicate()`.',
  ],
  'app/never-connected': [
    'away',
    'Redis works, but this client has no connection to it.',
    'If it stays so, look at the options of the client: its reconnect strategy may have given up.',
  ],
} as const satisfies Record<string, readonly [Meaning, cause: string, fix: string]>;

export type Code = keyof typeof causes;

export function faultWith(code: Code, step: Step, { name, host }: Subject): Fault {
  const [meaning, cause, fix] = causes[code];
  const text = cause.replace('NAME', () => name).replace('HOST', () => host);
  return { code, step, meaning, cause: text, publicCause: omitAddress(cause), fix };
}

const omitAddress = (cause: string): string =>
  cause
    .replace('primary NAME', 'primary')
    .replace('name `HOST`', 'name of the server')
    .replace('running on NAME', "running on the server's port")
    .replace(/^NAME/, 'The server')
    .replace(/NAME|`HOST`/, 'the server');

/** The application's own function gave no credentials. It may do so the next time. */
export const withoutCredentials = (step: Step, subject: Subject): Fault => ({
  ...faultWith('auth/password-missing', step, subject),
  meaning: 'wait',
  cause: `This client has no password for ${subject.name}: its \`credentialsProvider\` failed.`,
  publicCause: 'This client has no password: its `credentialsProvider` failed.',
  fix: 'Check the service that gives the credentials.',
});
