// The log files that have lately got a line about Redis, and whose they are.
import { lstatSync } from 'node:fs';
import { basename } from 'node:path';
import { linkOf, namesIn, procPath } from '../../../../common/os/proc.ts';
import { anyPattern } from '../../../../common/values/any-pattern.ts';
import { mayBeOfRedis, ownOutput } from '../app/service-journals.ts';
import { ifThere } from '../app/usual-logs.ts';
import { isFastCgi, isWebServer, namesOf, type Service } from './list.ts';
import type { Local, LocalFiles, Walk } from './local-files.ts';

/** Logs of requests and logins have what strangers typed. The system's own repeat the journal. */
const neverRead = anyPattern(
  /access|request|audit|auth|login|secure|sudo|history|^[wb]tmp|^(?:last|fail|tally)log/i,
  /^(?:syslog|messages|debug$)/i,
  /^(?:daemon|user|kern|cron|mail|boot|dpkg|ufw|fail2ban|cloud-init.*)\.(?:log|err|warn|info)/i,
  /^(?:journal|apt|unattended-upgrades|containers|pods)$|^(?:redis|valkey|keydb|sentinel)|\.(?:\d+|gz|xz|zst|old)$/i,
);

const inVarLog: Walk = {
  enters: (name, { length }) => length < 3 && !neverRead.test(name),
  wants: (name) => !neverRead.test(name),
  most: 2000,
};

const tailBytes = 64 * 1024;
/** A log is opened early, and so has a low number. */
const maxDescriptors = 128;

/** A shipper of logs has them open too, but only to read. */
function writtenBy(pid: number): string[] {
  return (namesIn(procPath(pid, 'fd')) ?? []).slice(0, maxDescriptors).flatMap((descriptor) => {
    const link = procPath(pid, `fd/${descriptor}`);
    const file = linkOf(link) ?? '';
    const isLog = /^\/(?!dev\/)/.test(file) && (/^[12]$/.test(descriptor) || /\.log$|\/logs?\//.test(file));
    return isLog && ifThere(() => [lstatSync(link)]).some(({ mode }) => mode & 0o200) ? file : [];
  });
}

/** An app that was found by its settings. */
export interface Configured {
  service: Service;
  /** The files with these settings. */
  paths: readonly string[];
}

/** A file that nobody holds open is that of the app that it is named after, or of the only app of its owner. */
function ownerOf({ path, stats }: Local, all: readonly Service[], apps: readonly Configured[]): Service | undefined {
  const name = path.split('/')[3]?.replace(/\.log$/, '') ?? '';
  const ofUser = apps.filter(({ service }) => service.processes.some(({ identity }) => identity?.uid === stats.uid));
  return (
    all.find((each) => namesOf(each).includes(name)) ??
    apps.find(({ paths }) => paths.some((each) => each.split('/').includes(name)))?.service ??
    (ofUser.length === 1 && stats.uid !== 0 ? ofUser[0]?.service : undefined)
  );
}

/** For each service, its logs that have changed since then, and may have an error of Redis. */
export async function complainingLogs(
  all: readonly Service[],
  apps: readonly Configured[],
  sinceMs: number,
  files: LocalFiles,
): Promise<Map<Service, Local[]>> {
  const logs = new Map<string, { log: Local; service: Service | undefined }>();
  for (const log of await files.filesIn(files.find('/var/log'), inVarLog))
    if (log.stats.mtimeMs > sinceMs) logs.set(log.path, { log, service: ownerOf(log, all, apps) });
  for (const service of all) {
    if (!(await files.mayGoOn())) break;
    for (const path of new Set(service.processes.flatMap(({ pid }) => writtenBy(pid)))) {
      const log = neverRead.test(basename(path)) ? null : files.find(path);
      if (log && log.stats.mtimeMs > sinceMs) logs.set(log.path, { log, service });
    }
  }
  const found = new Map<Service, Local[]>();
  for (const { log, service } of logs.values()) {
    const text = service && (await files.mayGoOn()) && files.mayRead(log) ? files.tail(log, tailBytes) : '';
    if (!service || !mayBeOfRedis.test(text) || ownOutput.test(text)) continue;
    // A web server also logs what PHP has printed.
    const pool = apps.map((each) => each.service).find(isFastCgi) ?? all.find(isFastCgi);
    const writer = (isWebServer(service) && /PHP message/.test(text) && pool) || service;
    found.getOrInsert(writer, []).push(log);
  }
  return found;
}
