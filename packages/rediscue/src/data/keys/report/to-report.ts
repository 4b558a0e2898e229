import { shownName } from '../../../common/names/shown-name.ts';
import { keyspaceAdvice } from '../../../diagnose/judge/causes/memory/keyspace-advice.ts';
import { attackKeysOf } from '../../../diagnose/sources/probes/server/keys/attack-names.ts';
import type { InfoFields } from '../../../facts/servers/info.ts';
import type { Keyspace } from '../keyspace.ts';
import type { LargeKey } from '../largest.ts';
import { type Prefix, prefixesOf } from '../prefixes/prefixes-of.ts';
import { ttlLimits } from '../ttl-classes.ts';
import type { KeysReport, ReportKey, ReportPrefix } from './contract.ts';
import { memoryAdvice } from './memory-advice.ts';

export interface InspectionResult {
  source: Omit<KeysReport['source'], 'at'>;
  keyspace: Keyspace;
  /** The number of all keys, if only some were checked. */
  total: number | null;
  durationMs: number;
  notChecked: KeysReport['notChecked'];
  /** Slots of a cluster that no server has. */
  missingSlots?: number;
  /** Servers whose keys were all counted. */
  memory?: readonly { info: InfoFields }[];
  /** The words that name the server in a command, for one of its databases; none where it is the usual one. */
  serverWords?: (database: number) => string;
}

/** Two standard errors: 95 % of all samples are closer. */
const confidence = 1.96;
/** Redis takes later times than an ISO date can show, and apps use them for "never". */
const lastDate = Date.UTC(9999, 11, 31);

/** The inspection as the printed document. Numbers of a sample are scaled to all keys. */
export function toReport({
  source,
  keyspace,
  total,
  durationMs,
  notChecked,
  missingSlots = 0,
  memory = [],
  serverWords = () => '',
}: InspectionResult): KeysReport {
  const seen = keyspace.keys;
  const isSample = total !== null && seen > 0 && total > seen;
  const whole = isSample ? total : seen;
  const factor = seen === 0 ? 1 : whole / seen;
  const scaled = ({ keys, bytes }: { keys: number; bytes: number }) => ({
    keys: Math.round(keys * factor),
    bytes: Math.round(bytes * factor),
  });
  const typeNames = [...keyspace.types];
  const toPrefix = (prefix: Prefix): ReportPrefix => ({
    prefix: prefix.prefix,
    ...scaled(prefix),
    marginBytes: isSample ? Math.round(margin(prefix, seen, whole)) : null,
    withoutExpiry: Math.round(prefix.withoutExpiry * factor),
    withoutExpiryBytes: Math.round(prefix.withoutExpiryBytes * factor),
    longestTtlSeconds:
      prefix.expiresBy === 0
        ? null
        : Math.max(0, Math.ceil((Math.min(prefix.expiresBy, lastDate) - keyspace.at) / 1000)),
    biggest: prefix.biggest === null ? null : toKey(prefix.biggest),
    types: typeNames.flatMap(([name, { bit }]) => ((prefix.types & bit) === 0 ? [] : name)),
    children: prefix.children.map(toPrefix),
  });
  const report: KeysReport = {
    schema: 1,
    source: { ...source, at: new Date(keyspace.at).toISOString() },
    durationMs: Math.round(durationMs),
    sample: isSample ? { keys: seen } : null,
    ...scaled(keyspace),
    withoutExpiry: scaled(keyspace.withoutExpiry),
    databases: [...prefixesOf(keyspace.prefixes)].map(([database, root]) => ({
      database,
      ...scaled(root),
      prefixes: (root.prefix === '' ? root.children : [root]).map(toPrefix),
    })),
    types: typeNames
      .map(([type, { elements, encodings, ...tally }]) => {
        const known = encodings.values().reduce((sum, { keys }) => sum + keys, 0);
        return {
          type,
          ...scaled(tally),
          elements: elements === 0 ? null : Math.round(elements * factor),
          encodings: [...encodings]
            .map(([encoding, { keys }]) => ({ encoding, share: Number((keys / known).toFixed(4)) }))
            .toSorted((a, b) => b.share - a.share),
        };
      })
      .toSorted((a, b) => b.bytes - a.bytes),
    lifetimes: ttlLimits.map((end, index) => ({
      withinSeconds: Number.isFinite(end) ? end : null,
      ...scaled({ keys: keyspace.ttls.keys[index] ?? 0, bytes: keyspace.ttls.bytes[index] ?? 0 }),
    })),
    biggest: keyspace.biggest.keys.map(toKey),
    mostElements: keyspace.longest.keys.map(toKey),
    attackKeys: attackKeysOf([...keyspace.suspects].map((key) => ({ key, sign: '' }))),
    advice: [],
    notChecked,
    ...(missingSlots > 0 && { missingSlots }),
  };
  return {
    ...report,
    advice: [
      ...memoryAdvice(
        report,
        memory.map(({ info }) => info),
        serverWords(0),
      ),
      ...keyspaceAdvice(
        report,
        { keys: keyspace.unpacked.keys * factor, elements: keyspace.unpacked.elements * factor },
        serverWords,
      ),
    ],
  };
}

/** How far the estimated sum of bytes may be off: of a random sample without putting back. */
function margin({ keys, bytes, deviation }: Prefix, seen: number, whole: number): number {
  const mean = bytes / seen;
  const squares = keys === 0 ? 0 : (keys * (deviation ** 2 + (bytes / keys) ** 2)) / seen;
  return confidence * whole * Math.sqrt((Math.max(0, squares - mean ** 2) / seen) * (1 - seen / whole));
}

const toKey = ({ db, name, isCut, type, encoding, bytes, elements, expiresAt }: LargeKey): ReportKey => ({
  database: db,
  key: shownName(name),
  isCut,
  type,
  encoding,
  bytes: Math.round(bytes),
  elements,
  expiresAt:
    expiresAt === null || Number.isNaN(expiresAt) ? null : new Date(Math.min(expiresAt, lastDate)).toISOString(),
});
