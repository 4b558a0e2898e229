import { isRediscueError } from '../../../common/errors/errors.ts';
import { type Answer, answerBy, firstKnown, no, unknown, yes } from '../../../common/values/answer.ts';
import { isPlanted } from '../../../diagnose/judge/causes/security/planted-names.ts';
import { infoNumber, isAbove, sumOfReported } from '../../../facts/servers/info.ts';
import { isErrorOf } from '../../../redis/errors/reply.ts';
import { type Ask, ConnectionLost, parseConfig, parseInfo, RedisError } from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { isOnThisMachine } from '../../../redis/target/on-this-machine.ts';
import { backupErrors } from '../errors.ts';
import { askPrimaries, type PrimaryAnswer } from './ask-primaries.ts';
import { sourceErrors, userOf } from './errors.ts';
import { diskOf, estimateSnapshot } from './server-disk.ts';
import { type Candidate, groupOf, type SourceGroup } from './source-group.ts';

/** Clocks differ, and servers give their start in whole seconds. */
const clockToleranceSeconds = 60;

/** Whether a server writes what it sends to a replica into its own snapshot file first, as all do before 7.0. */
const sendsByFile = (ask: Ask): Promise<Answer> =>
  firstKnown(
    async () => {
      const [reply = null] = await ask([['CONFIG', 'GET', 'repl-diskless-sync']]);
      const value = parseConfig(reply)?.get('repl-diskless-sync');
      if (value !== undefined) return answerBy(value === 'no');
      // A server without this setting is of another make.
      return reply instanceof RedisError ? unknown('it refuses CONFIG GET') : no();
    },
    // Managed services refuse both.
    async () => ((await ask([['REPLCONF', 'capa', 'eof']]))[0] instanceof RedisError ? no() : null),
  );

const holdsKeys = ({ ask, usedDatabases }: PrimaryAnswer): Promise<Answer> =>
  firstKnown(
    async () => {
      const used = await usedDatabases();
      return used === null ? unknown("it doesn't count its keys for this user") : answerBy(used.length > 0);
    },
    async () => (Number((await ask([['DBSIZE']]))[0]) > 0 ? yes : null),
  );

/**
 * A server that keeps a log and came up empty, as that was missing, has not read its snapshot file: its data may lie
 * there and nowhere else. Throws `backup/server-empty` if a backup could overwrite that file, and `backup/needs-info`
 * if the user may not find out.
 */
export async function assertNoneLost(
  target: Target,
  groups: readonly SourceGroup[],
  signal: AbortSignal,
): Promise<void> {
  const isHere = isOnThisMachine(target);
  if (!isHere && groups.some(({ holdsKeys }) => holdsKeys)) return;
  let isEmpty = true;
  let danger: { server: string; byFile: Answer; hasInfo: boolean } | null = null;
  try {
    for await (const primary of askPrimaries(target, [['INFO']], signal, groups)) {
      const { endpoint, replies, ask } = primary;
      const info = parseInfo(replies[0] ?? null);
      if (info === undefined && !isErrorOf(replies[0], 'no-right')) return;
      isEmpty &&= (await holdsKeys(primary)).is !== 'yes';
      if (!isEmpty && (!isHere || info === undefined)) return;
      if (danger !== null || (info !== undefined && !mayHaveIgnoredSnapshot(info))) continue;
      const byFile = await sendsByFile(ask);
      if (byFile.is === 'no' || (byFile.is === 'unknown' && (await diskOf(info, ask))?.lastBytes === 0)) continue;
      danger = { server: endpoint.subject, byFile, hasInfo: info !== undefined };
    }
  } catch (error) {
    // If a primary does not answer, its replicas may still be backed up.
    if (signal.aborted || !(isRediscueError(error) || error instanceof ConnectionLost)) throw error;
    return;
  }
  if (danger === null) return;
  const { server, byFile, hasInfo } = danger;
  const user = userOf(target);
  if (!hasInfo) throw sourceErrors.needsInfo({ server, user, to: 'whether a backup could overwrite its only data' });
  if (isEmpty || (byFile.is === 'yes' && (await hasIgnoredSnapshot(target, signal))))
    throw backupErrors.serverEmpty({ server, isEmpty, ...(byFile.is === 'unknown' && { blindUser: user }) });
}

function mayHaveIgnoredSnapshot(info: ReadonlyMap<string, string>): boolean {
  const uptime = infoNumber(info, 'uptime_in_seconds');
  const savedAt = infoNumber(info, 'rdb_last_save_time');
  const hasSaved = uptime !== undefined && isAbove(savedAt, Date.now() / 1000 - uptime + clockToleranceSeconds);
  return info.get('aof_enabled') === '1' && !hasSaved;
}

/** An app soon writes new keys. Then only the server's files show what it hasn't loaded. */
async function hasIgnoredSnapshot(target: Target, signal: AbortSignal): Promise<boolean> {
  const { diagnoseFacts, factsFor } = await import('../../../diagnose/index.ts');
  const { onlyTargets } = await import('../../../diagnose/targets/index.ts');
  const request = { targets: [], project: process.cwd(), budgetMs: 20_000, windowMs: 0, write: false, environment: {} };
  const { report } = await diagnoseFacts(await factsFor(onlyTargets([target]), request, signal));
  return report.findings.some(({ code }) => code === 'persistence/restore-shadowed');
}

/**
 * Why a server must not be asked for a snapshot: it would write an intruder's file (`backup/planted-file`), or fill
 * its disk and then crash or refuse all writes (`backup/no-disk-space`). `isSpare`: another server has the same data,
 * so any doubt is enough.
 */
export async function objectionToSync(
  candidate: Candidate,
  target: Target,
  signal: AbortSignal,
  { isSpare = false } = {},
): Promise<Error | null> {
  const server = candidate.endpoint.subject;
  try {
    for await (const { ask } of askPrimaries(target, [], signal, [groupOf(candidate)])) {
      const byFile = await sendsByFile(ask);
      if (byFile.is === 'no') break;
      const [reply = null, ...settings] = await ask([
        ['INFO'],
        ...(byFile.is === 'yes' ? ['dir', 'dbfilename'] : []).map((name) => ['CONFIG', 'GET', name]),
      ]);
      const [folder = '', file = ''] = settings.flatMap((each) => [...(parseConfig(each)?.values() ?? [])]);
      if (isPlanted(folder, file)) return backupErrors.plantedFile({ server, file: `${folder}/${file}` });
      const info = parseInfo(reply);
      const disk = await diskOf(info, ask);
      if (isSpare && info?.get('rdb_last_bgsave_status') === 'err') return new Error(`${server} can't save`);
      if (disk === null || info === undefined) break;
      const neededBytes = isSpare ? sumOfReported(info, 'used_memory') : estimateSnapshot(disk, info);
      if (neededBytes <= disk.freeBytes) break;
      const blind = byFile.is === 'unknown' && { blindUser: userOf(target) };
      return backupErrors.noDiskSpace({ server, freeBytes: disk.freeBytes, neededBytes, work: 'snapshot', ...blind });
    }
  } catch (error) {
    // Some proxies close the connection for CONFIG.
    if (signal.aborted || !(error instanceof ConnectionLost)) throw error;
  }
  return null;
}
