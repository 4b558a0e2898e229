import { maskArguments } from '../../../../common/secrets/index.ts';
import { quoted } from '../../../../common/text/quoted.ts';
import type { MeantSource } from '../../../../data/backup/catalogue/doubts.ts';
import type { Options } from '../../../command.ts';
import { type RestoreCall, restoreOptions } from './options.ts';

/** The same call for another source. The printer adds `--to`, without its password. */
export function commandOf(options: RestoreCall['options'], { backup, without }: MeantSource): string {
  const specs: Options = restoreOptions;
  const words = Object.entries(options).flatMap(([name, value]) => {
    if (name === 'to' || name === without || !value || value === specs[name]?.default) return [];
    if (value === true) return [`--${name}`];
    return [value].flat().flatMap((each) => (each.startsWith('-') ? `--${name}=${each}` : [`--${name}`, each]));
  });
  return ['rediscue', 'backup', 'restore', backup, ...maskArguments(words).shown].map(quoted).join(' ');
}
