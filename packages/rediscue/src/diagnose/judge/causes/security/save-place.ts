import { resolve } from 'node:path/posix';
import type { Cause, EndpointView } from '../define.ts';
import { type Action, fix, type Step } from '../fixes/steps.ts';
import { atLeast, directive, runningContainer } from '../live/index.ts';
import { formerPlace } from '../persistence/own-folder.ts';
import { isPlanted, systemFolders, usualFiles, webFolders } from './planted-names.ts';

const hasLeftContainersFolder = (at: EndpointView): boolean =>
  ![undefined, at.config('dir')].includes(formerPlace(at)?.folder);

/**
 * A server hides its arguments, so that `--dir` may be one of them. It was not if the log from its start is still in
 * the other directory, or if CONFIG SET was used and may change `dir`, which it may not by default since 7.0.
 */
export function wasFolderChanged(at: EndpointView): boolean {
  if (hasLeftContainersFolder(at)) return true;
  const { configured, appendOnly } = at.get('data') ?? {};
  if (configured === undefined) return false;
  const written = appendOnly?.written;
  if (written?.state === 'elsewhere' && written.file.startsWith(`${configured}/`)) return true;
  const mayChange = (at.config('enable-protected-configs') ?? 'no') !== 'no';
  return atLeast(at, 7, 0) === true && mayChange && at.info('cmdstat_config|set') !== undefined;
}

export interface SavePlace {
  folder: string | null;
  snapshot: string | null;
}

/** The data directory and the name of the snapshot, each if an intruder seems to have chosen it. */
export function intrudersPlace(at: EndpointView): SavePlace {
  const [folder, file] = [at.config('dir') ?? '', at.config('dbfilename') ?? ''];
  const isChanged = systemFolders.test(folder) || wasFolderChanged(at);
  const isOdd =
    file !== '' && !usualFiles.test(file) && file !== (formerPlace(at)?.snapshot ?? directive(at, 'dbfilename'));
  const isFile = isPlanted('', file) || (isChanged && isOdd);
  const hasKeys = (at.value('keys')?.attackKeys ?? []).length > 0;
  const isFolder =
    systemFolders.test(folder) ||
    (isChanged && hasKeys) ||
    (isFile && (isChanged || at.get('data')?.configured !== undefined || webFolders.test(folder)));
  return { folder: isFolder ? folder : null, snapshot: isFile ? file : null };
}

/** Where the server saved before that. The folder is null if nothing says it. */
export function ownPlace(at: EndpointView): SavePlace & { snapshot: string } {
  const former = formerPlace(at);
  if (former !== null) return former;
  const planted = intrudersPlace(at);
  const folder = planted.folder === null ? at.config('dir') : directive(at, 'dir');
  const file = planted.snapshot === null ? at.config('dbfilename') : directive(at, 'dbfilename');
  return {
    // CONFIG GET shows it without a slash at the end.
    folder: folder?.startsWith('/') && resolve(folder) !== planted.folder ? resolve(folder) : null,
    snapshot: file === undefined || isPlanted('', file) ? 'dump.rdb' : file,
  };
}

const saves = (step: Step): boolean =>
  step.do === 'command' &&
  /^(CONFIG REWRITE|(BG)?SAVE|BGREWRITEAOF|SHUTDOWN(?! NOSAVE)|--rdb|CONFIG SET (save|appendonly) )/.test(
    step.words.join(' '),
  );

/** A server saves when its container stops. */
function stops(at: EndpointView, step: Step): boolean {
  const container = runningContainer(at);
  if (container === undefined || step.do !== 'run' || !/^(docker|podman)/.test(step.argv[0] ?? '')) return false;
  const verb = step.argv.findIndex((word) => /^(up|stop|restart)$/.test(word));
  return verb > 0 && step.argv.slice(verb).some((word) => word === container.name || word === container.service);
}

/** What comes after these steps saves in the server's own place. */
function setsBack(at: EndpointView, steps: readonly Step[]): boolean {
  const commands = steps.flatMap((step) => (step.do === 'command' ? step.words.join(' ') : []));
  const { folder, snapshot } = ownPlace(at);
  const changes = Object.entries({ dir: folder, dbfilename: snapshot }).filter(([name, to]) => at.config(name) !== to);
  return changes.length > 0 && changes.every(([name, to], index) => commands[index] === `CONFIG SET ${name} ${to}`);
}

/** The fixes of any finding. None may write an intruder's file, or keep its place in the configuration. */
export function withoutIntrudersFile(at: EndpointView, { code }: Cause, actions: readonly Action[]): readonly Action[] {
  const harmless = actions.filter(
    ({ save = [], steps }) =>
      ![...save, ...steps].some((step) => saves(step) || stops(at, step)) || setsBack(at, [...save, ...steps]),
  );
  if (harmless.length === actions.length || code === 'security/compromise-signs') return actions;
  const { folder, snapshot } = intrudersPlace(at);
  if (folder === null && snapshot === null && formerPlace(at) === null) return actions;
  const file = `${at.config('dir')}/${at.config('dbfilename')}`;
  return [fix(`First set \`dir\` and \`dbfilename\` back: an intruder may have chosen ${file}`), ...harmless];
}
