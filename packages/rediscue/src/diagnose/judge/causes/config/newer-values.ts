import { tagOf } from '../../../../common/image-name.ts';
import { isNewerThanKnown } from '../../../../common/known-directives.ts';
import type { UnknownWord } from '../../../../facts/shared.ts';
import { imageOf } from '../declared/server.ts';
import type { ProgramView } from '../define.ts';

/** Null: its tag doesn't say. One with only a major version moves to the newest of that. */
function isNewer(server: ProgramView): boolean | null {
  const brand = imageOf(server)?.brand;
  const [, major, minor] = /^v?(\d+)(?:\.(\d+))?/.exec(tagOf(server.image?.value ?? '') ?? '') ?? [];
  if (brand === undefined || major === undefined) return null;
  const [oldest, newest] = [minor ?? 0, minor ?? 999].map((each) => isNewerThanKnown(brand, `${major}.${each}`));
  return oldest === newest ? oldest === true : null;
}

/**
 * Whether a line is an error for the servers that read it. A newer server may know a word that we don't. With a tag
 * that moves, only what looks like a slip is one.
 */
export function isRefusedBy(
  readers: readonly ProgramView[],
  { unknownWord }: { unknownWord?: UnknownWord | undefined },
): boolean {
  if (unknownWord === undefined || readers.length === 0) return true;
  return readers.map(isNewer).some((isNew) => isNew === false || (isNew === null && unknownWord === 'slip'));
}
