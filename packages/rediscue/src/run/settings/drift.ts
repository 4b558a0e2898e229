import { access, constants } from 'node:fs/promises';
import { isOwnMachine } from '../../common/network/own-machine.ts';
import { configName, loadConfig } from '../../config/load.ts';
import { managedBy } from '../../diagnose/judge/causes/cloud/managed.ts';
import { differences, isComparable, ownFile } from '../../diagnose/judge/causes/config/own-file.ts';
import { isContainer } from '../../diagnose/judge/causes/declared/server.ts';
import type { EndpointView, FilePlace, TargetView } from '../../diagnose/judge/causes/define.ts';
import { ownStackOf } from '../../diagnose/judge/causes/fixes/own-stack.ts';
import { hostOf, roleOf, runningContainer } from '../../diagnose/judge/causes/live/index.ts';
import { kindText } from '../../facts/servers/server-kind.ts';
import { isSecretSetting } from '../../redis/index.ts';
import { planUp } from '../../stack/plan-up.ts';
import { isSentinel } from '../../stack/stack.ts';
import { stackFolder } from '../plan/one-server.ts';
import { startOf } from '../saving/lasting.ts';

/** A setting with which a server runs, and another value in the file that will count at its next start. */
export interface Drift extends FilePlace {
  server: string;
  name: string;
  running: string;
  declared: string;
  /** `own`: the configuration file of the server. `project`: a file that starts it. `stack`: rediscue.yaml. */
  source: 'own' | 'project' | 'stack';
  /** Then the values are words: `a password`, `none`. */
  isSecret: boolean;
}

export interface FoundDrift {
  drifts: Drift[];
  /** Servers that were compared with at least one file. */
  compared: number;
  notCompared: { server: string; why: string; needsSudo?: true }[];
}

/** Compares running servers with the files that start them. */
export async function findDrift(
  targets: readonly TargetView[],
  project: string,
  signal: AbortSignal,
): Promise<FoundDrift> {
  const found: FoundDrift = { drifts: [], compared: 0, notCompared: [] };
  const seen = new Set<string>();
  const stacks = new Map<string, string[]>();
  for (const at of targets.flatMap(({ endpoints }) => endpoints)) {
    if (seen.has(at.subject) || roleOf(at) === 'sentinel') continue;
    seen.add(at.subject);
    const folder = ownStackOf(at) === null ? null : stackFolder(at, project);
    if (folder !== null) {
      stacks.getOrInsert(folder, []).push(at.subject);
      continue;
    }
    const why = reasonNot(at);
    if (why !== null) found.notCompared.push({ server: at.subject, ...((await closedFile(at)) ?? { why }) });
    else {
      found.compared += 1;
      found.drifts.push(...driftsOf(at));
    }
  }
  for (const [folder, servers] of stacks) {
    const drifts = await driftsOfStack(folder, project, signal);
    if (drifts === null)
      found.notCompared.push(...servers.map((server) => ({ server, why: "your stack isn't healthy" })));
    else {
      found.compared += servers.length;
      found.drifts.push(...drifts);
    }
  }
  return found;
}

function driftsOf(at: EndpointView): Drift[] {
  const start = startOf(at);
  const declared = start !== null && isContainer(start) ? start.server : null;
  const own = ownFile(at);
  // Options of a declared command are a part of what is declared.
  const inProject = declared === null ? [] : differences(at, { directives: declared.settings }, new Set());
  const inOwn =
    own === null ? [] : differences(at, own).filter(({ name }) => !inProject.some((each) => each.name === name));
  const all = [
    ...inProject.map((each) => ({ ...each, source: 'project' as const })),
    ...inOwn.map((each) => ({ ...each, source: 'own' as const })),
  ];
  // A server hides its arguments behind a title, and they may have the password.
  const certain = all.filter(({ name, file }) => !(isSecretSetting(name) && file === 'none'));
  return certain.map(({ name, file, live, place, source }) => ({
    server: at.subject,
    name,
    running: live,
    declared: file,
    source,
    isSecret: isSecretSetting(name),
    ...(place ?? { file: own?.file ?? start?.place.file ?? '' }),
  }));
}

/** Why no file can be compared with a server; null if one can. */
function reasonNot(at: EndpointView): string | null {
  if (at.get('speak')?.state !== 'resp') return "it doesn't answer";
  const managed = at.config('dir') === undefined ? managedBy(at.target) : null;
  if (managed !== null) {
    const { settings } = managed.service;
    const place = settings === null ? 'has no settings' : `keeps its settings in ${settings}`;
    return `${kindText('it', managed)}, which ${place}`;
  }
  if (at.value('config') === undefined) return 'it refuses CONFIG GET';
  const [start, own] = [startOf(at), ownFile(at)];
  const declared = start !== null && isContainer(start) ? start.server : null;
  if (own !== null || declared !== null) {
    const isCompared =
      (own !== null && isComparable(at, own)) ||
      (declared !== null && isComparable(at, { directives: declared.settings }, new Set()));
    return isCompared || driftsOf(at).length > 0 ? null : 'its files have no settings to compare';
  }
  const file = at.info('config_file');
  return file === '' ? 'it has no configuration file' : `its file ${file ?? ''} can't be read from here`;
}

/** The reason, if only rights are missing. On another machine or in a container, the path means another file. */
async function closedFile(at: EndpointView): Promise<{ why: string; needsSudo: true } | null> {
  const file = at.info('config_file');
  if (!file || at.value('config') === undefined || !isOwnMachine(hostOf(at)) || runningContainer(at)) return null;
  const isClosed = await access(file, constants.R_OK).then(
    () => false,
    ({ code }: NodeJS.ErrnoException) => code === 'EACCES',
  );
  return isClosed ? { why: `this user may not read its file ${file}`, needsSudo: true } : null;
}

/** What `rediscue up` would change. Null: only the servers of a healthy stack are asked for their settings. */
async function driftsOfStack(folder: string, project: string, signal: AbortSignal): Promise<Drift[] | null> {
  const settings = (await loadConfig(project))?.settings.stack ?? {};
  const { changes, stack, wasHealthy } = await planUp(folder, settings, { signal });
  if (!wasHealthy) return null;
  return changes.flatMap(({ member, what, from, to, how }) =>
    member === null || isSentinel(member) || how === 'new' || from === null || to === null
      ? []
      : [
          {
            server: `${stack.host}:${stack.nodes.find(({ name }) => name === member)?.port}`,
            name: what,
            running: from,
            declared: to,
            source: 'stack' as const,
            isSecret: false,
            file: configName,
          },
        ],
  );
}
