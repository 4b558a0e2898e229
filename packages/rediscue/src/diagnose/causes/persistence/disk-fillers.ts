import { bytes } from '../../../common/bytes.ts';
import { printable } from '../../../common/printable.ts';
import { listed } from '../declared/server.ts';
import type { EndpointView } from '../define.ts';
import { run, type Step, through } from '../fixes/index.ts';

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
