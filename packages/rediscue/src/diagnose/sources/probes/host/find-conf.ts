import { stat } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import type { ConfigFileFact } from '../../../../facts/index.ts';
import { type Endpoint, reachedPort } from '../../../../redis/target/types.ts';
import { type RedisConf, readRedisConf } from '../../files/redis-conf/index.ts';

export interface CandidateConf {
  conf: RedisConf;
  foundBy: ConfigFileFact['foundBy'];
}

const maxConfBytes = 1024 * 1024;
const serverFileName = /^(redis|valkey|keydb|sentinel)/i;
/** Directives that no other program's configuration has at the start of a line. */
const redisOnlyDirectives = new Set([
  'appendonly',
  'dbfilename',
  'requirepass',
  'maxmemory',
  'maxmemory-policy',
  'sentinel',
  'replicaof',
  'slaveof',
  'masterauth',
  'save',
  'protected-mode',
  'appendfsync',
  'tls-port',
  'aclfile',
]);

/** Whether a file configures a server, by its name or content. */
function looksLikeServerConf(conf: RedisConf): boolean {
  if (conf.unreadable !== null || conf.directives.length === 0) return false;
  const known = conf.directives.filter(({ name }) => redisOnlyDirectives.has(name)).length;
  const strange = conf.problems.filter(({ kind }) => kind === 'unknown' || kind === 'quotes').length;
  if (serverFileName.test(basename(conf.file))) return strange <= conf.directives.length / 2;
  return known > 0 && strange <= 2 && strange < conf.directives.length / 2;
}

/** How well a configuration matches an endpoint: 0 not at all, 1 by the default port, 2 by its content. */
function fits(conf: RedisConf, endpoint: Endpoint): 0 | 1 | 2 {
  if (endpoint.path !== null) return conf.setting('unixsocket') === endpoint.path ? 2 : 0;
  const named = ['port', 'tls-port'].map((name) => conf.setting(name)).filter((value) => value !== undefined);
  if (named.some((value) => Number(value) === reachedPort(endpoint))) return 2;
  const usual = conf.sentinel ? 26379 : 6379;
  return conf.setting('port') === undefined && reachedPort(endpoint) === usual ? 1 : 0;
}

/** Reads the files that look like a server's configuration. */
export async function readConfs(
  files: readonly string[],
  foundBy: ConfigFileFact['foundBy'],
  stop: () => boolean,
): Promise<CandidateConf[]> {
  const found: CandidateConf[] = [];
  for (const file of files) {
    if (stop()) break;
    const info = await stat(file).catch(() => null);
    if (!info?.isFile() || info.size > maxConfBytes) continue;
    let conf = await readRedisConf(file);
    // After a `dir` line, a relative `include` begins in that folder.
    const folder = conf.problems.some(({ kind }) => kind === 'include') ? conf.setting('dir') : undefined;
    if (folder !== undefined) {
      const fromData = await readRedisConf(file, { workingDirectory: resolve(dirname(file), folder) });
      if (fromData.problems.every(({ kind }) => kind !== 'include')) conf = fromData;
    }
    if (looksLikeServerConf(conf)) found.push({ conf, foundBy });
  }
  return found;
}

/**
 * The configurations that match an endpoint, best first: an explicit port before the default one, the project before
 * the machine, newer before older.
 */
export function confsFor(confs: readonly CandidateConf[], endpoint: Endpoint): CandidateConf[] {
  const place = (foundBy: CandidateConf['foundBy']) => (foundBy === 'common-place' ? 1 : 0);
  return confs
    .map((found) => ({ found, score: fits(found.conf, endpoint) }))
    .filter(({ score }) => score > 0)
    .sort(
      (a, b) =>
        b.score - a.score ||
        place(a.found.foundBy) - place(b.found.foundBy) ||
        (b.found.conf.modifiedAt ?? '').localeCompare(a.found.conf.modifiedAt ?? '') ||
        a.found.conf.file.localeCompare(b.found.conf.file),
    )
    .map(({ found }) => found);
}

/** When a server last wrote the data or the log that a configuration names; 0 if it never did. */
async function lastUsedMs({ conf, foundBy }: CandidateConf, project: string): Promise<number> {
  const names = [
    conf.setting('dbfilename') ?? 'dump.rdb',
    conf.setting('appenddirname') ?? 'appendonlydir',
    conf.setting('appendfilename') ?? 'appendonly.aof',
    conf.setting('logfile') ?? '',
  ].filter((name) => name !== '' && !name.startsWith('/dev/'));
  const folders = [dirname(conf.file), ...(foundBy === 'project' ? [project] : [])];
  const files = folders.flatMap((folder) => names.map((name) => resolve(folder, conf.setting('dir') ?? '.', name)));
  const found = await Promise.all(files.map((file) => stat(file).catch(() => null)));
  return Math.max(0, ...found.map((each) => each?.mtimeMs ?? 0));
}

/** A configuration of the project was used after those of packages, which would start a server with other data. */
export async function ranFromProject(confs: readonly CandidateConf[], project: string): Promise<boolean> {
  const latest = async (place: CandidateConf['foundBy']) => {
    const those = confs.filter(({ foundBy }) => foundBy === place);
    return Math.max(0, ...(await Promise.all(those.map((each) => lastUsedMs(each, project)))));
  };
  return (await latest('project')) > (await latest('common-place'));
}
