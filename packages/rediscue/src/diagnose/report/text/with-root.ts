import { otherUsersServices } from '../../../facts/subjects.ts';
import type { Report } from '../contract.ts';
import type { RenderOptions } from '../options.ts';

/** One line on what root would see of this machine's apps. */
export function withRoot({ notChecked }: Report, { again }: RenderOptions): string[] {
  if (!notChecked.some(({ what }) => what === otherUsersServices)) return [];
  return [`  To check other users' services too${again ? `: sudo ${again}` : ', add sudo.'}`];
}
