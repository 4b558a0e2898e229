import { quoted } from '../common/quoted.ts';

/** A command about the same stack, as a person types it. `shown` is its folder, as it is named from here. */
export const again = (command: string, shown: string): string =>
  `rediscue ${command}${shown === '.rediscue' ? '' : ` --dir ${quoted(shown)}`}`;
