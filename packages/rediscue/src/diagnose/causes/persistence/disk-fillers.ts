import { bytes } from '../../../common/bytes.ts';
import { printable } from '../../../common/printable.ts';
import { listed } from '../declared/server.ts';
import type { EndpointView } from '../define.ts';
import { dataDirectory, diagnoseTarget, run, type Step, through } from '../fixes/index.ts';
import { serverContainer } from '../live/containers.ts';

/** A sentence on the files that each take a twentieth of the disk or more; null if none was seen. */
export function diskFillers(at: EndpointView): string | null {
  const { largeFiles, totalBytes } = at.get('data') ?? {};
  const files = largeFiles?.files.filter((file) => totalBytes && file.bytes >= totalBytes / 20) ?? [];
  if (files.length === 0) return null;
  const sizes = listed(files.map((file) => `${printable(file.path)} takes ${bytes(file.bytes)}`));
  return `On that disk, ${sizes}.${largeFiles?.isCutShort ? ' There was no time to search all of it.' : ''}`;
}

/** Lists the largest folders of the whole disk: many small files fill one, too. */
export const showDiskUse = (at: EndpointView, folder: string): Step =>
  through(run('du', '-xh', '-d', '3', at.get('data')?.largeFiles?.top ?? folder), ['sort', '-h'], ['tail']);

/** The engine's folder, with the volumes and the logs of all containers, is closed to other users. */
export function searchAsRoot(at: EndpointView): Step | null {
  const folder = `${dataDirectory(at)}/`;
  const mount = serverContainer(at)?.mounts.find(({ destination }) => folder.startsWith(`${destination}/`));
  const again = diagnoseTarget(at.target);
  // sudo drops the variables that have the URL or the password.
  const isInFile = at.target.declared?.sources[0]?.kind === 'file';
  return mount?.needsSudo && isInFile && again.do === 'run' ? run('sudo', ...again.argv) : null;
}
