import { statSync } from 'node:fs';
import { canonicalName } from '../../common/known-directives.ts';
import { sharesOurFiles } from '../../common/os/local-server.ts';
import { hasProc, linkOf, procPath, statOf } from '../../common/os/proc.ts';
import { isOwnMachine } from '../../common/own-machine.ts';
import { modulesIn, replicaofIn, type ServerStart } from '../../diagnose/causes/config/server-start.ts';
import { isOnlyArgument, readRunningConf } from '../../diagnose/probes/host/running-conf.ts';
import { infoNumber, serverStartMs } from '../../facts/info.ts';
import { parseConfig, parseInfo, parseModuleList } from '../../redis/index.ts';
import { type RunServer, textsOf } from '../server.ts';
import { hostOf, passwordsIn } from '../users/storage.ts';

export interface RunningStart extends ServerStart {
  /** All that a line can say, by name: `running`, and the default user. */
  values: ReadonlyMap<string, string>;
}

/** The system's clock for processes has hundredths of a second, and INFO has seconds. */
const marginMs = { process: 50, info: 1000 };

/** What a server runs with, and what its files say. It holds secrets. `command`: its start command, if known. */
export async function runningStartOf(at: RunServer, command: readonly string[]): Promise<RunningStart> {
  const general = await at.info();
  const [counts = null, config = null, list, modules = null] = await at.all([
    ['INFO', 'commandstats'],
    ['CONFIG', 'GET', '*'],
    ['ACL', 'LIST'],
    ['MODULE', 'LIST'],
  ]);
  const fields = new Map([...(parseInfo(counts) ?? []), ...general]);
  const info = (field: string) => fields.get(field);
  const values = new Map([...(parseConfig(config) ?? [])].map(([name, value]) => [canonicalName(name), value]));
  const [file, pid] = [info('config_file') ?? '', Number(info('process_id'))];
  const isHere = file !== '' && isOwnMachine(hostOf(at)) && hasOurFiles(fields, file);
  const read = isHere ? await readRunningConf(file, values.get('dir') ?? linkOf(procPath(pid, 'cwd'))) : null;
  const conf = read?.unreadable === null ? read : null;

  values.set('replicaof', replicaofIn(info));
  for (const [name, path] of modulesIn(parseModuleList(modules))) values.set(name, path);
  // Without CONFIG, only the files say whether there is an ACL file.
  if (!values.has('aclfile') && conf?.setting('aclfile')) values.set('aclfile', conf.setting('aclfile') ?? '');
  for (const [, name, ...rules] of values.get('aclfile') ? [] : textsOf(list).map((line) => line.split(' ')))
    values.set(`user ${name}`, rules.join(' '));
  const running = new Map(values);
  if (isPlain(values.get('user default') ?? '', values.get('requirepass'))) running.delete('user default');

  const exact = conf === null ? null : (statOf(pid)?.startedAtMs ?? null);
  const startMs = exact === null ? (serverStartMs(fields, Date.now()) ?? 0) + marginMs.info : exact + marginMs.process;
  const isPartial = conf?.included.some((each) => conf.problems.some(({ reason }) => reason.includes(each))) ?? false;
  const isOld = (each: string) => (statOrNull(each)?.mtimeMs ?? Number.POSITIVE_INFINITY) <= startMs;
  return {
    ...{ file, command, info, running, values, isPartial },
    lines: conf?.directives ?? null,
    isUnchanged: conf !== null && !isPartial && [file, ...conf.included].every(isOld),
    seemsBare: conf !== null && !isPartial && isOnlyArgument(file, pid),
  };
}

function statOrNull(file: string) {
  try {
    return statSync(file);
  } catch {
    return null;
  }
}

/** In a container, or behind a forwarded port, the same path leads to another file. */
function hasOurFiles(info: ReadonlyMap<string, string>, file: string): boolean {
  if (!sharesOurFiles({ os: info.get('os'), process_id: info.get('process_id') })) return false;
  if (!hasProc()) return true;
  const pid = infoNumber(info, 'process_id') ?? Number.NaN;
  const [ours, its] = [statOrNull(file), statOrNull(procPath(pid, `root${file}`))];
  const isSame = its === null || (its.ino === ours?.ino && its.dev === ours.dev);
  return isSame && /redis|valkey|keydb/.test(statOf(pid)?.name ?? '');
}

/** The default user as a server makes it, with `requirepass` if there is one. */
function isPlain(rules: string, requirepass: string | undefined): boolean {
  const own = passwordsIn([requirepass ? `>${requirepass}` : 'nopass']);
  return /^on .*~\* .*\+@all$/.test(rules) && (requirepass === undefined || passwordsIn(rules.split(' ')) === own);
}
