import { accessSync, constants, existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { namesIn, procPath, readProc } from '../../../common/os/proc.ts';
import { isSystemError } from '../../../common/system-error.ts';
import type { FactData } from '../../../facts/index.ts';
import { type Endpoint, reachedPort } from '../../../redis/target/types.ts';
import type { CandidateConf } from './find-conf.ts';

type ExpectedServer = FactData<'expected'>['by'][number];

const serverCommand = /\b(redis|valkey|keydb)-(server|sentinel)\b/;
const maxFileBytes = 64 * 1024;

/** The line of a configuration that sets its port. */
function byConf({ conf }: CandidateConf): ExpectedServer {
  const at = conf.directives.findLast(({ name }) => name === 'port' || name === 'tls-port' || name === 'unixsocket');
  const usual = conf.sentinel ? 'sentinel (port 26379)' : 'port 6379 by default';
  return {
    kind: 'redis.conf',
    place: at?.place ?? { file: conf.file },
    text: at ? `${at.name} ${at.values.join(' ')}`.trim() : usual,
  };
}

/** Only root and the server may read the configuration of a package. */
function isClosedToUs(file: string): boolean {
  try {
    accessSync(file, constants.R_OK);
    return false;
  } catch (error) {
    return isSystemError(error) && error.code === 'EACCES';
  }
}

/** Lines of a Procfile or unit that start a server on that port. */
function commandLines(
  text: string,
  folder: string,
  endpoint: Endpoint,
  confs: readonly CandidateConf[],
): { line: number; text: string }[] {
  const found: { line: number; text: string }[] = [];
  const wanted = reachedPort(endpoint);
  for (const [index, line] of text.split('\n').entries()) {
    if (/^\s*[#;]/.test(line) || !serverCommand.test(line)) continue;
    // `PIDFile=` and `Documentation=` of a unit name the program too.
    if (/^\s*(?!ExecStart=)\w+=/.test(line)) continue;
    const file = /(?:server|sentinel)\s+([^\s-]\S*\.conf)/.exec(line)?.[1];
    const usual = /sentinel/.test(line) ? 26379 : 6379;
    const isUsual = file === undefined || isClosedToUs(resolve(folder, file));
    const port = /--(?:tls-)?port[ =]+(\d+)/.exec(line)?.[1];
    const byFile = file !== undefined && confs.some(({ conf }) => conf.file === resolve(folder, file));
    if (port === undefined ? byFile || (isUsual && usual === wanted) : Number(port) === wanted)
      found.push({
        line: index + 1,
        text: line
          .trim()
          .replace(/(--(?:requirepass|masterauth)[ =]+)\S+/g, '$1***')
          .slice(0, 200),
      });
  }
  return found;
}

const unitFolders = ['/etc/systemd/system', '/lib/systemd/system', '/usr/lib/systemd/system'];

/** The links by which systemd starts units with the machine. */
const enabledLinks = (): string[] =>
  ['multi-user.target.wants', 'default.target.wants'].flatMap((wants) => {
    const folder = join('/etc/systemd/system', wants);
    return (namesIn(folder) ?? []).map((name) => join(folder, name));
  });

/** Unit files of this machine with the name of a server, without templates. */
const installedUnits = (): string[] =>
  unitFolders.flatMap((folder) =>
    (namesIn(folder) ?? [])
      .filter((name) => /^(redis|valkey|keydb).*(?<!@)\.service$/.test(name))
      .map((name) => join(folder, name)),
  );

/** The unit in which a process runs. Without a process, those that are expected to run: the enabled ones. */
function unitsFor(pid: number | null): string[] {
  const names =
    pid === null
      ? enabledLinks().map((link) => basename(link))
      : (readProc(procPath(pid, 'cgroup')) ?? '').split(/[/\n]/);
  return installedUnits().filter((file) => names.includes(basename(file)));
}

const textOf = (file: string): Promise<string> => readFile(file, 'utf8').catch(() => '');

/** The name of the unit that starts a server with this configuration, even if it is disabled. */
export async function unitWith(found: CandidateConf): Promise<string | null> {
  // Packages bring their units along even where systemd doesn't run.
  if (!existsSync('/run/systemd/system')) return null;
  for (const file of installedUnits()) {
    const command = /^ExecStart=(.+)$/m.exec(await textOf(file))?.[1];
    if (command?.split(/\s+/).includes(found.conf.file)) return basename(file);
  }
  return null;
}

/** The enabled unit of `rediscue render systemd` that has this port. */
export async function renderedUnit(endpoint: Endpoint): Promise<ExpectedServer | null> {
  if (endpoint.path !== null) return null;
  const text = `REDISCUE_PORT=${reachedPort(endpoint)}`;
  for (const file of enabledLinks()) {
    const [, stack, member] = /^(.+)-(?:node|sentinel)@(.+)\.service$/.exec(basename(file)) ?? [];
    if (stack && (await textOf(`/etc/rediscue/${stack}/${member}.env`)).split('\n').includes(text))
      return { kind: 'unit', place: { file }, text };
  }
  return null;
}

export interface ExpectedSources {
  /** Configurations that match the endpoint. */
  confs: readonly CandidateConf[];
  procfiles: readonly string[];
  units: readonly string[];
  /** Also include what this machine starts by itself. */
  ofMachine: boolean;
  /** The server, if it runs. */
  pid: number | null;
}

/** Everything that says that a server should be running here for this endpoint. */
export async function expectedBy(
  endpoint: Endpoint,
  { confs, procfiles, units, ofMachine, pid }: ExpectedSources,
): Promise<ExpectedServer[]> {
  const by: ExpectedServer[] = [];
  const onMachine = ofMachine ? unitsFor(pid) : [];
  for (const found of confs) {
    // The file of a package means nothing when nothing starts a server with it.
    if (found.foundBy === 'common-place' && onMachine.length === 0) continue;
    by.push(byConf(found));
  }
  if (endpoint.path !== null) return by;
  const seen = new Set<string>();
  for (const file of [...procfiles, ...units, ...onMachine]) {
    const name = basename(file);
    if (seen.has(name) && name.endsWith('.service')) continue;
    seen.add(name);
    const text = await textOf(file);
    if (text.length > maxFileBytes) continue;
    const restart = /^\s*(Restart=\S+)/m.exec(text)?.[1];
    for (const { line, text: shown } of commandLines(text, dirname(file), endpoint, confs))
      by.push(
        name.endsWith('.service')
          ? { kind: 'unit', place: { file, line }, text: restart ? `${shown} (${restart})` : shown }
          : { kind: 'procfile', place: { file, line }, text: shown },
      );
  }
  return by.slice(0, 20);
}
