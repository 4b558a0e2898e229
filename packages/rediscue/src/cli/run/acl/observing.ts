import { dayMs } from '../../../common/duration.ts';
import { durationOf } from '../../../common/duration-option.ts';

const maxObserveMs = dayMs;

/** `--observe`. Throws `cli/bad-value`. */
export const observeMs = ({ observe }: { observe: string }): number =>
  durationOf('--observe', observe, 0, maxObserveMs);
