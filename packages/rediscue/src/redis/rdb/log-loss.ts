import { basename } from 'node:path';
import { bytes } from '../../common/text/bytes.ts';
import type { FileCheck } from './damage.ts';

/** A check, or its copy in saved facts. Those of earlier releases lack the optional fields. */
interface CheckedPart extends Pick<FileCheck, 'file' | 'state' | 'bytes' | 'offset' | 'lossBytes' | 'version'> {
  zeroBytes?: number | undefined;
  isInSnapshot?: true | undefined;
}

/** What is lost if a log ends at its first damage. */
export interface LogLoss {
  /**
   * - `torn`: the last command or transaction was cut off, so no client has seen it succeed.
   * - `zeros`: only zeros follow, as after a power cut. What they have replaced is gone already.
   * - `checksum`: all of it can be read, but a value may be wrong.
   * - `keys`: the base or the snapshot is incomplete, and doesn't show how long it was.
   * - `writes`: whole commands or files follow the damage.
   * - `unknown`: the checks don't show it.
   */
  kind: 'torn' | 'zeros' | 'checksum' | 'keys' | 'writes' | 'unknown';
  /** From the damage on, with zeros and later parts. */
  bytes: number;
  /** The name of the first part from there on that is missing. */
  missing: string | null;
}

/** A wrong checksum hides nothing of what follows. */
const isOnlyChecksum = ({ state, offset }: CheckedPart): boolean => state === 'damaged' && offset === null;
const isReadToEnd = (part: CheckedPart): boolean =>
  part.state === 'ok' || part.state === 'not-checked' || isOnlyChecksum(part);

/** The loss of a log with these parts. The report and the plan of a repair both take it from here. */
export function lossOfLog(parts: readonly CheckedPart[]): LogLoss {
  const at = parts.findIndex((part) => !isReadToEnd(part));
  const [first, ...later] = at === -1 ? [] : parts.slice(at);
  const hasWrongChecksum = parts.some(isOnlyChecksum);
  if (first === undefined) return { kind: hasWrongChecksum ? 'checksum' : 'unknown', bytes: 0, missing: null };
  const rest = [first, ...later];
  const gone = rest.find(({ state }) => state === 'missing');
  const zeros = rest.reduce((sum, { zeroBytes = 0 }) => sum + zeroBytes, 0);
  const size = later.reduce((sum, part) => sum + part.bytes, (first.lossBytes ?? 0) + (first.zeroBytes ?? 0));
  const loss = { bytes: size, missing: gone === undefined ? null : basename(gone.file) };
  if (first.version === 'base' || first.isInSnapshot) return { ...loss, kind: 'keys' };
  if (first.lossBytes === null && first !== gone) return { ...loss, kind: 'unknown' };
  const isTorn = first.state === 'truncated' && later.length === 0;
  if (gone !== undefined || (size > zeros && !isTorn)) return { ...loss, kind: 'writes' };
  if (hasWrongChecksum) return { ...loss, kind: 'checksum' };
  return { ...loss, kind: isTorn ? 'torn' : 'zeros' };
}

/** Whether a repair loses something that is still there, or that a client relies on. */
export const losesData = ({ kind }: LogLoss): boolean => kind !== 'torn' && kind !== 'zeros';

/** The loss as a clause, for a report or a plan. */
export function describeLoss({ kind, bytes: size, missing }: LogLoss): string {
  const after = `${bytes(size)} after the damage ${size === 1 ? 'is' : 'are'} lost`;
  return {
    torn: `only the unfinished last write (${bytes(size)}) is removed`,
    zeros: `every write in these files is kept, but zeros may have replaced ${bytes(size)} of later writes`,
    checksum: 'the checksum is wrong, so a value may be wrong, and nothing shows which',
    keys: "the keys that can't be read and all later writes are lost",
    writes:
      missing === null ? after : `the writes of the missing ${missing} are lost${size > 0 ? `, and ${after}` : ''}`,
    unknown: 'everything after the damage is lost',
  }[kind];
}
