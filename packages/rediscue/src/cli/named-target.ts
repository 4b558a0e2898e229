import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { loadConfig } from '../config/load.ts';

/** Whether rediscue.yaml has a target of this name. `words` may choose its folder with `--project`. */
export async function hasTargetNamed(name: string, words: readonly string[], folder: string): Promise<boolean> {
  const { project } = parseArgs({ args: [...words], options: { project: { type: 'string' } }, strict: false }).values;
  // The command reports a broken file, if it needs it.
  const config = await loadConfig(resolve(folder, typeof project === 'string' ? project : '.')).catch(() => null);
  return Object.hasOwn(config?.settings.targets ?? {}, name);
}
