import { bytes } from '../../common/bytes.ts';
import { dayMs } from '../../common/duration.ts';
import { quoted } from '../../common/quoted.ts';
import { milliseconds, plural } from '../../common/text/layout.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { type Ended, runProgram, type Surroundings } from './program.ts';
import type { Json } from './record.ts';
import type { Result } from './result.ts';
import type { CommandKind, Task } from './tasks.ts';

type Words = readonly string[];
type Call = (...argv: Words) => Promise<Ended>;

/** Runs the command of a task, and says in one sentence what came of it. Never throws. */
export function runTask(task: Task, surroundings: Omit<Surroundings, 'timeoutMs'>): Promise<Result> {
  // Several commands share the time.
  const until = performance.now() + task.timeoutMs;
  const call: Call = (...argv) =>
    runProgram([...argv, '--json'], { ...surroundings, timeoutMs: Math.max(0, until - performance.now()) });
  return works[task.kind as CommandKind](task, call);
}

const works: Record<CommandKind, (task: Task, call: Call) => Promise<Result>> = {
  async backup({ target, options }, call) {
    const argv = ['backup', 'create', ...(target === null ? [] : [target]), ...flagsOf(options)];
    const ended = await call(...argv);
    if (ended.status !== 0 || !hasResult(ended)) return failure(ended, 'backup/failed', argv);
    const { id, keys, bytes: size } = ended.document as { id: string; keys: number; bytes: number };
    return { ok: true, summary: `${id} has ${plural(keys, 'key')} (${bytes(size)}).`, details: numbersOf(ended) };
  },

  verify: (task, call) =>
    withNewest(task, call, async (id) => {
      const argv = ['backup', 'verify', id, ...flagsOf(task.options)];
      const ended = await call(...argv);
      return ended.status === 0 ? null : failure(ended, causeOfReading(ended), argv);
    }),

  drill: (task, call) =>
    task.isDisturbing
      ? disturb(task, call)
      : withNewest(task, call, async (id) => {
          const { what: _, ...options } = task.options;
          const argv = ['drill', 'restore', id, ...flagsOf(options)];
          const ended = await call(...argv);
          if (ended.status === 0) return null;
          if (!hasResult(ended)) return failure(ended, causeOfReading(ended), argv);
          const { recoveryMs, lossMs, isRecoveryInTime } = ended.document as Drill;
          const { recoveryWithin, lossWithin } = task.options;
          const why = isRecoveryInTime
            ? `${id} lacks the last ${span(lossMs)}, and the limit is ${lossWithin}`
            : `restoring ${id} took ${span(recoveryMs)}, and the limit is ${recoveryWithin}`;
          const cause = isRecoveryInTime ? 'backup/stale' : null;
          return { ok: false, isFinal: true, summary: sentence(why), cause, next: commandOf(argv) };
        }),

  async prune({ options }, call) {
    const flags = flagsOf(options);
    const argv = ['backup', 'prune', ...flags, '--yes'];
    const ended = await call(...argv);
    if (codeOf(ended) === missingStore) return nothingYet;
    if (!hasResult(ended)) return failure(ended, null, argv);
    if (ended.status === 0) {
      const { removed, bytes: size } = ended.document as { removed: string[]; bytes: number };
      const summary =
        removed.length === 0
          ? 'No backup is old enough.'
          : `${plural(removed.length, 'backup')} deleted (${bytes(size)}).`;
      return { ok: true, summary, details: { removed } };
    }
    const { damaged } = ended.document as { damaged: string[] };
    if (damaged.length > 0) return damage(damaged, flags);
    const summary = 'old backups were kept, because no newer one is verified.';
    const next = commandOf(['backup', 'verify', 'latest', ...storeFlag(options)]);
    return { ok: false, isFinal: true, summary, cause: 'backup/unverified', next };
  },

  async audit({ options }, call) {
    const argv = ['audit', ...flagsOf(options)];
    const ended = await call(...argv);
    if (ended.status === 0) return { ok: true, summary: 'No problems found.' };
    const { rootCauses = [] } = (ended.document ?? {}) as Partial<Pick<Report, 'rootCauses'>>;
    const counts = severities.slice(0, severities.indexOf(String(options.failOn ?? 'error')) + 1);
    const found = rootCauses.filter(({ severity }) => counts.includes(severity));
    const [first, ...more] = found;
    if (ended.status !== 1 || first === undefined) return failure(ended, null, argv);
    const others = more.length === 0 ? '' : ` And ${plural(more.length, 'more finding')}.`;
    const summary = `${sentence(first.summary)}${others}`;
    const details = { findings: found.length };
    return { ok: false, isFinal: true, summary, cause: first.code, next: commandOf(argv), details };
  },
};

const severities = ['critical', 'error', 'warning'];

/** A drill that interrupts writes. */
async function disturb({ target, options }: Task, call: Call): Promise<Result> {
  const { what, zone = [], production: _, ...flags } = options;
  const named = [...[zone].flat().map(String), ...(target === null ? [] : ['--target', target])];
  const argv = ['drill', String(what), ...named, ...flagsOf(flags), '--yes'];
  const ended = await call(...argv);
  if (!hasResult(ended)) return failure(ended, null, argv);
  const { summary } = ended.document as { summary: string };
  const details = numbersOf(ended);
  if (ended.status === 0) return { ok: true, summary, details };
  return { ok: false, summary, next: 'rediscue drill history', details };
}

interface Drill {
  recoveryMs: number;
  lossMs: number;
  isRecoveryInTime: boolean;
}

interface Listed {
  backups: { id: string; createdAt: string; incident: boolean; target: string }[];
  damaged: string[];
}

const missingStore = 'store/missing';
/** That backups are missing is found by each diagnosis. */
const nothingYet: Result = { ok: true, summary: 'There is no backup yet.', details: { backups: [] } };
/** Servers that were given up have old backups for a long time. */
const currentMs = 31 * dayMs;

/** Does something with the newest backup of each server. The first failure counts, after all were tried. */
async function withNewest(task: Task, call: Call, work: (id: string) => Promise<Result | null>): Promise<Result> {
  const flags = storeFlag(task.options);
  const argv = ['backup', 'list', ...flags];
  const listed = await call(...argv);
  if (codeOf(listed) === missingStore) return nothingYet;
  if (!hasResult(listed)) return failure(listed, null, argv);
  const { backups, damaged } = listed.document as Listed;
  const newest = new Map<string, Listed['backups'][number]>();
  for (const backup of backups.toSorted((a, b) => a.createdAt.localeCompare(b.createdAt)))
    if (!backup.incident) newest.set(backup.target, backup);
  const times = [...newest.values()].map(({ createdAt }) => Date.parse(createdAt));
  const ids = [...newest.values()].flatMap(({ id, createdAt }) =>
    Date.parse(createdAt) < Math.max(...times) - currentMs ? [] : [id],
  );
  const failures: Result[] = [];
  for (const id of ids) {
    const failed = await work(id);
    if (failed !== null) failures.push(failed);
  }
  const [first] = failures;
  if (first !== undefined) return first;
  if (damaged.length > 0) return damage(damaged, flags);
  if (ids.length === 0) return nothingYet;
  return { ok: true, summary: `${plural(ids.length, 'backup')} restored and compared.`, details: { backups: ids } };
}

function damage(ids: readonly string[], flags: Words): Result {
  const backups = ids.length === 1 ? 'a stored backup is' : `${ids.length} stored backups are`;
  const names = `${ids.slice(0, 3).join(', ')}${ids.length > 3 ? ' and others' : ''}`;
  const next = commandOf(['backup', 'list', ...flags]);
  return { ok: false, isFinal: true, summary: `${backups} damaged: ${names}.`, cause: 'backup/damaged', next };
}

/** Node.js exits with 1 after a crash too, so the status alone doesn't say it. */
const hasResult = ({ status, document }: Ended): boolean =>
  (status === 0 || status === 1) && typeof document === 'object' && document !== null && !('error' in document);

function failure({ document, why, status }: Ended, cause: string | null, argv: Words): Result {
  const { error } = (document ?? {}) as { error?: { code: string; message: string } };
  const text = error?.message ?? (why === '' ? `it exited with status ${status} and printed no result` : why);
  return { ok: false, summary: sentence(text), cause, next: commandOf(argv), details: { code: error?.code ?? null } };
}

const codeOf = ({ document }: Ended): string | undefined =>
  (document as { error?: { code: string } } | null)?.error?.code;

const damageCodes = ['backup/unreadable', 'backup/different', 'backup/snapshot-damaged'];
const causeOfReading = (ended: Ended): string =>
  damageCodes.includes(codeOf(ended) ?? '') ? 'backup/damaged' : 'backup/unverified';

/** `maxRate: 50MiB` is `--max-rate 50MiB`. */
function flagsOf(options: Task['options']): string[] {
  return Object.entries(options).flatMap(([name, value]) => {
    const flag = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    if (typeof value === 'boolean') return value ? [flag] : [];
    return [value].flat().flatMap((each) => [flag, String(each)]);
  });
}

const storeFlag = ({ store }: Task['options']): string[] => (store === undefined ? [] : ['--store', String(store)]);

/** As a person types it. */
const commandOf = (argv: Words): string =>
  ['rediscue', ...argv.filter((word) => word !== '--yes').map(quoted)].join(' ');

const sentence = (text: string): string => `${text.trim()}${/[.!?]$/.test(text.trim()) ? '' : '.'}`;

function span(ms: number): string {
  return ms < 60_000 ? milliseconds(ms) : `${Math.round(ms / 60_000)} min`;
}

/** What the document says in single values. */
const numbersOf = ({ document }: Ended): { [key: string]: Json } =>
  Object.fromEntries(
    Object.entries(document as object).filter(([, value]) => value === null || typeof value !== 'object'),
  );
