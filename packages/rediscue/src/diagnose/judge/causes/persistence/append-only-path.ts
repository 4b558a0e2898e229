import type { EndpointView } from '../define.ts';
import { type Action, cutInPod, dataDirectory, fix, isRootsData, run, start, through } from '../fixes/index.ts';
import { keepCopy } from '../fixes/keep-file.ts';
import { directive } from '../live/index.ts';
import { isInContainer } from './in-container.ts';

/**
 * The path to pass to redis-check-aof, and the path to copy first. Since 7.0 the log is a folder, and the tool wants
 * its manifest; before, it was one file.
 */
export function appendOnlyPath(at: EndpointView, part: string | undefined): { repair: string; copy: string } {
  const log = at.get('data')?.appendOnly;
  const directory = dataDirectory(at) ?? '.';
  const folder = `${directory}/${at.config('appenddirname') ?? directive(at, 'appenddirname') ?? 'appendonlydir'}`;
  const name = at.config('appendfilename') ?? directive(at, 'appendfilename') ?? 'appendonly.aof';
  if (log?.manifest) return { repair: log.manifest, copy: log.manifest.slice(0, log.manifest.lastIndexOf('/')) || '.' };
  if (log?.present && log.parts[0] !== undefined) return { repair: log.parts[0].file, copy: log.parts[0].file };
  if (part !== undefined && /\.(base|incr)\./.test(part)) return { repair: `${folder}/${name}.manifest`, copy: folder };
  return part?.startsWith('/') ? { repair: part, copy: part } : { repair: `${folder}/${name}.manifest`, copy: folder };
}

/** Cuts off what cannot be read, after a copy of all of it. The tool asks before it writes. */
export function cutAndStart(
  at: EndpointView,
  title: string,
  { repair, copy }: ReturnType<typeof appendOnlyPath>,
  more: Pick<Action, 'keepsData'> = {},
): Action {
  const inPod = cutInPod(at, at.get('log')?.events.findLast(({ detail }) => detail.path)?.detail.path ?? '');
  if (inPod !== null)
    return fix(`${title}. A copy of the file is kept`, inPod, more.keepsData ? more : { losesData: true });
  if (isInContainer(at))
    return fix(title, [], { runbook: 'repair-log', ...(more.keepsData ? more : { losesData: true }) });
  const where = repair.startsWith('./') && dataDirectory(at) === undefined ? '. Run this in its data folder' : '';
  return fix(title + where, [through(run('echo', 'y'), ['redis-check-aof', '--fix', repair]), start(at)], {
    save: [keepCopy(copy, 'before-fix')],
    runbook: 'repair-log',
    needsRoot: isRootsData(at),
    ...more,
  });
}
