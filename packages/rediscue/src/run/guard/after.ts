import { listed } from '../../diagnose/judge/causes/declared/server.ts';
import type { Check } from '../contract/documents.ts';
import { compareCounts, evictedKeys, hasOtherPrimary } from '../harms/lost-keys.ts';
import { refusalsOf } from '../harms/refusing.ts';
import type { Verdict } from '../harms/verdict.ts';
import { redisCli } from '../servers/by-hand.ts';
import { type Access, Readers, type Reading } from '../servers/reading.ts';
import type { Expected } from './expected.ts';
import { isKnownError, newErrorsOn } from './new-errors.ts';
import { dataAfterRestart } from './saved-data.ts';
import { hasStoppedWrites, stoppedWritesNotes } from './stopped-writes.ts';

/** Call it after the change, with what has turned out meanwhile. */
export type Judge = (more?: Expected) => Promise<Verdict>;

/** How long errors may last before they count. */
const patienceMs = { usual: 1000, afterFailover: 10_000 };

/**
 * Reads what the servers of a target have counted. Call the result after the change: it says whether keys vanished, and
 * whether clients get errors that they didn't get before. A server that doesn't answer makes neither of them throw.
 */
export async function watchChange(access: Access, expected: Expected): Promise<Judge> {
  await using readers = new Readers(access);
  const { readings: before, silent } = await readers.readAll();
  const away = { names: silent, refused: readers.refused };
  return async (more) =>
    before.length === 0
      ? { harms: [], notes: notAnswered(away, 'before', usuallyCompared({ ...expected, ...more })) }
      : judge(before, away, access, { ...expected, ...more });
}

/** Servers without a reading. */
interface Unread extends Pick<Readers, 'refused'> {
  names: readonly string[];
}

async function judge(before: readonly Reading[], away: Unread, access: Access, expected: Expected): Promise<Verdict> {
  const { errors = [], evictions = false, otherData = false, addsData = false } = expected;
  await using readers = new Readers(access);
  const names = before.map(({ name }) => name);
  const { readings, silent } = await readers.readAll(before.map(({ endpoint }) => endpoint));
  const isExpected = (code: string) => errors === 'all' || errors.includes(code);
  const watch = {
    before,
    isExpected,
    readers,
    signal: access.signal,
    patienceMs: hasOtherPrimary(before, readings) ? patienceMs.afterFailover : patienceMs.usual,
  };
  const countsErrors = ({ info }: Reading) => info.has('total_error_replies');
  const watched = await Promise.all(
    readings.map((first) => (countsErrors(first) ? newErrorsOn(first, watch) : { codes: [] as string[], last: first })),
  );
  const after = watched.map(({ last }) => last);
  const counts = otherData || expected.areKeysCompared ? null : compareCounts(before, after);
  const lost = [
    ...(evictions ? [] : evictedKeys(before, after, addsData)),
    ...(counts?.is === 'lost' ? [`Keys are missing: ${counts.text}`] : []),
  ];
  const warnings = watched.flatMap(({ codes, last }) =>
    [...refusalsOf(last)]
      .filter(([code]) => !codes.includes(code) && !isExpected(code) && !isKnownError(code, last.name, before))
      .filter(([code]) => code !== 'NOREPLICAS' || !hasStoppedWrites(last))
      .map(([code, why]) => `${last.name} refuses writes now (${code}): ${why}.`),
  );
  const saved = addsData ? await dataAfterRestart(after, otherData, readers, access) : { failures: [], notes: [] };
  const isComplete = after.length > 0 && !silent.some((name) => names.includes(name));
  const checks: [Check, boolean][] = [
    ['key-counts', counts !== null && counts.is !== 'unsure'],
    ['evictions', !evictions && after.every(({ info }) => info.has('evicted_keys'))],
    ['client-errors', errors !== 'all' && !expected.areLoginsUnknown && after.every(countsErrors)],
  ];
  return {
    checked: checks.flatMap(([check, isDone]) => (isComplete && isDone ? [check] : [])),
    afterRestart: saved.notes,
    harms: [
      ...lost.map((summary) => ({ key: 'run/keys-lost' as const, summary })),
      ...watched.flatMap(({ codes, last }) =>
        codes.map((code) => ({ key: 'run/new-errors' as const, summary: errorText(code, last) })),
      ),
      ...saved.failures.map((summary) => ({ key: 'run/not-saved' as const, summary })),
    ],
    notes: [
      ...warnings,
      // The plan of `stop-writes` says it itself.
      ...(errors !== 'all' && isExpected('NOREPLICAS') ? [] : stoppedWritesNotes(after)),
      ...(counts?.is === 'unsure'
        ? [`Not checked: whether your app has deleted the missing keys. ${counts.text}`]
        : []),
      ...saved.notes,
      ...notAnswered(
        { names: silent.filter((name) => names.includes(name)), refused: readers.refused },
        'after',
        usuallyCompared(expected),
      ),
      // One of those that were away may have been the primary. The errors of the others were counted.
      ...(hasOtherPrimary(before, after) && !expected.areKeysCompared
        ? notAnswered(away, 'before', 'keys vanished')
        : []),
      ...notCounted(
        'clients get new errors',
        after.filter((each) => !countsErrors(each)),
      ),
      ...notCounted(
        'keys were evicted',
        after.filter(({ info }) => !info.has('evicted_keys')),
      ),
    ],
  };
}

function errorText(code: string, reading: Reading): string {
  if (code === 'OOM' && reading.info.get('role') === 'slave')
    return (
      `The replica ${reading.name} refuses data of its primary now, because it applies its own \`maxmemory\` (OOM). ` +
      `To end that: ${redisCli(reading.name, 'CONFIG', 'SET', 'replica-ignore-maxmemory', 'yes')}`
    );
  const why = refusalsOf(reading).get(code);
  return `Clients of ${reading.name} get ${code} errors now, and didn't before${why === undefined ? '' : `: ${why}`}.`;
}

/** A repair or a restore says itself which keys there are now. */
const usuallyCompared = ({ otherData }: Expected): string =>
  `${otherData ? '' : 'keys vanished or '}clients get new errors`;

const notAnswered = ({ names, refused }: Unread, when: 'before' | 'after', what: string): string[] =>
  [...Map.groupBy(names, (name) => refused.get(name))].map(([code, some]) => {
    const why = code === undefined ? "didn't answer INFO" : `refused INFO (${code})`;
    return `Not checked: whether ${what}. ${listed(some)} ${why} ${when} the change.`;
  });

const notCounted = (what: string, readings: readonly Reading[]): string[] =>
  readings.length === 0
    ? []
    : [
        `Not checked: whether ${what}. ${listed(readings.map(({ name }) => name))} ` +
          `${readings.length === 1 ? "doesn't" : "don't"} count that.`,
      ];
