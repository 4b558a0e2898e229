import { type Rule, rule } from './rule.ts';

/** Messages of primaries, replicas and cluster nodes. Valkey says "primary" where Redis says "master". */
export const replicationRules: readonly Rule[] = [
  rule('replica-auth-failed', 'Unable to AUTH to', /Unable to AUTH to \w+: (?<reason>.+)/),
  rule(
    'replica-auth-failed',
    'aborted replication with an error',
    /with an error: (?<reason>-?(?:NOAUTH|WRONGPASS|NOPERM|ERR invalid password).*)/,
  ),
  rule('replica-auth-failed', 'Error reply to PING from', /'(?<reason>-?(?:NOAUTH|WRONGPASS|NOPERM).*)'/),
  rule(
    'replica-auth-failed',
    'PSYNC',
    /reply(?: to PSYNC from \w+|:)[: ]*(?<reason>-?(?:NOAUTH|WRONGPASS|NOPERM).*?)\)?$/,
  ),
  rule('replica-refused', 'aborted replication with an error', /with an error: (?<reason>.+)/),
  rule('replica-refused', 'Error reply to PING from', /'(?<reason>.*)'/),
  rule('replica-refused', 'is currently unable to PSYNC', /in the future: (?<reason>.+)/),
  rule('replica-refused', 'Unexpected reply to PSYNC', /from \w+: (?<reason>.+)/),
  rule('replica-refused', 'Bad protocol from', /(?<reason>Bad protocol from .*)/),
  rule('replica-connecting', 'onnecting to', /onnecting to (?:MASTER|PRIMARY|Primary) (?<host>\S+):(?<port>\d+)/),
  rule('replica-connect-failed', 'Error condition on socket for SYNC', /for SYNC: (?<reason>.+)/),
  rule(
    'replica-connect-failed',
    'Unable to connect to',
    /Unable to connect to (?:MASTER|PRIMARY|Primary): (?<reason>.+)/,
  ),
  rule(
    'replica-timeout',
    'imeout',
    new RegExp(
      '(?<reason>Timeout connecting to the (?:MASTER|PRIMARY).*|' +
        String.raw`Timeout receiving bulk data.*?(?=\.\.\.)|(?:MASTER|PRIMARY) timeout: .*)`,
    ),
  ),
  rule('replica-link-lost', 'Connection with', /Connection with (?:master|primary) lost/i),
  rule('replica-full-sync', 'Full resync from', /Full resync from (?:master|primary)/i),
  rule('replica-partial-sync', 'Successful partial resynchronization with'),
  rule('replica-synced', 'REPLICA sync: Finished with success'),
  rule('replica-synced', 'SLAVE sync: Finished with success'),
  rule(
    'replica-sync-failed',
    'I/O error',
    /I\/O error (?:trying to sync with|reading bulk count from) \w+: (?<reason>.+)/,
  ),
  rule(
    'replica-sync-failed',
    'Failed trying to load the',
    /(?<reason>Failed trying to load the \w+ synchronization DB.*)/,
  ),
  rule('replica-sync-failed', 'needed for', /needed for \w+ <-> \w+ synchronization: (?<reason>.+)/),
  rule('replica-sync-failed', 'Failed trying to rename the temp DB', /: (?<reason>[^:]+)$/),
  rule('primary-full-resync', 'Full resync requested by', /requested by (?:replica|slave) (?<replica>\S+)/),
  rule('primary-partial-refused', 'Partial resynchronization not accepted', /not accepted: (?<reason>.+)/),
  rule('primary-partial-refused', 'for lack of backlog', /with (?:replica|slave) (?<replica>\S+) for lack of backlog/, {
    reason: 'lack of backlog',
  }),
  rule('primary-partial-accepted', 'Partial resynchronization request from', /request from (?<replica>\S+) accepted/),
  rule(
    'primary-replica-synced',
    'Synchronization with',
    /Synchronization with (?:replica|slave) (?<replica>\S+) succeeded/,
  ),
  rule('primary-replica-lost', 'Connection with', /Connection with (?:replica|slave) (?<replica>.+?) lost/),
  rule('primary-replica-timeout', 'Disconnecting timedout', /(?:replica|slave)(?: \([^)]*\))?: (?<replica>.+)/),
  rule(
    'output-buffer-exceeded',
    'overcoming of output buffer limits',
    /Client (?<client>.*\bflags=\w*[SM].*?) (?:scheduled|closed)/,
    { type: 'replica' },
  ),
  rule('output-buffer-exceeded', 'overcoming of output buffer limits', /Client (?<client>.*?) (?:scheduled|closed)/, {
    type: 'client',
  }),
  rule('became-primary', 'MODE enabled', /(?:MASTER|PRIMARY) MODE enabled \((?<by>.*?)\)/),
  rule(
    'became-replica',
    'enabled (user request',
    /(?:REPLICAOF|SLAVE OF) (?<host>\S+):(?<port>\d+) enabled \((?<by>.*?)\)/,
  ),
  rule('became-replica', 'Reconfiguring myself as a replica'),
  rule('cluster-ok', 'Cluster state changed: ok'),
  rule('cluster-fail', 'Cluster state changed: fail'),
  rule('cluster-fail', 'Cluster is currently down', undefined),
  rule('cluster-node-failing', 'as failing (quorum reached)', /Marking node (?<node>\S+)/),
  rule('cluster-failover-refused', 'Currently unable to failover', /unable to failover: (?<reason>.+)/),
  rule('cluster-config-unusable', 'cluster config', /(?<reason>Unrecoverable error: corrupted cluster config file.*)/),
  rule(
    'cluster-config-unusable',
    'cluster configuration file',
    /cluster configuration file (?<path>\S+) is already used/,
    { reason: 'another node uses it' },
  ),
  rule('cluster-config-unusable', "can't update cluster config", undefined, { reason: 'it cannot be written' }),
  rule(
    'cluster-config-unusable',
    'in order to acquire a lock',
    /Can't open (?<path>\S+) in order to acquire a lock: (?<reason>.+)/,
  ),
  rule(
    'tls-accept-failed',
    'Error accepting a client connection',
    /connection: (?<reason>.+?)(?: \(addr=(?<peer>\S+).*)?$/,
  ),
  rule('attack-suspected', 'SECURITY ATTACK'),
  rule('script-slow', 'low script detected', /after (?<ms>\d+) milliseconds/),
];
