import { errors } from '../../../common/errors.ts';
import { loadConfig } from '../../../config/load.ts';

/** People try these as subcommands. */
const words = ['start', 'stop', 'status', 'login', 'ui', 'dashboard'];

/** `watch stop` must not watch a host named "stop". A target of that name wins. Throws `cli/unknown-command`. */
export async function refuseGuessedCommand([word]: readonly string[], project: string): Promise<void> {
  if (word === undefined || !words.includes(word)) return;
  if (Object.hasOwn((await loadConfig(project))?.settings.targets ?? {}, word)) return;
  throw errors.unknownCommand({ name: `watch ${word}`, nearest: null, group: 'watch' });
}
