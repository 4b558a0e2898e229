import { readFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { namesIn } from '../../../common/os/proc.ts';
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

/** Lines of a Procfile or unit that start a server on that port. */
function commandLines(
  text: string,
  folder: string,
  endpoint: Endpoint,
  confs: readonly CandidateConf[],
): { line: number; text: string }[] {
  const found: { line: number; text: string }[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    if (/^\s*[#;]/.test(line) || !serverCommand.test(line)) continue;
    const file = /(?:server|sentinel)\s+([^\s-]\S*\.conf)/.exec(line)?.[1];
    const usual = /sentinel/.test(line) ? 26379 : 6379;
    const port = Number(/--(?:tls-)?port[ =]+(\d+)/.exec(line)?.[1] ?? (file === undefined ? usual : Number.NaN));
    const byFile = file !== undefined && confs.some(({ conf }) => conf.file === resolve(folder, file));
    if (Number.isNaN(port) ? byFile : port === reachedPort(endpoint))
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

/** Unit files of this machine with the name of a server. Only enabled ones are expected to run. */
function enabledUnits(): string[] {
  const enabled = new Set(
    ['multi-user.target.wants', 'default.target.wants'].flatMap(
      (folder) => namesIn(join('/etc/systemd/system', folder)) ?? [],
    ),
  );
  return unitFolders.flatMap((folder) =>
    (namesIn(folder) ?? [])
      .filter(
        (name) =>
          /^(redis|valkey|keydb).*\.service$/.test(name) &&
          (enabled.has(name) || enabled.has(name.replace(/@\.service$/, '@'))),
      )
      .map((name) => join(folder, name)),
  );
}

export interface ExpectedSources {
  /** Configurations that match the endpoint. */
  confs: readonly CandidateConf[];
  procfiles: readonly string[];
  units: readonly string[];
  /** Also include what this machine starts by itself. */
  ofMachine: boolean;
}

/** Everything that says that a server should be running here for this endpoint. */
export async function expectedBy(
  endpoint: Endpoint,
  { confs, procfiles, units, ofMachine }: ExpectedSources,
): Promise<ExpectedServer[]> {
  const by: ExpectedServer[] = [];
  const onMachine = ofMachine ? enabledUnits() : [];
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
    const text = await readFile(file, 'utf8').catch(() => '');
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
