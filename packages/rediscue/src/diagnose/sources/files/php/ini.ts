import type { Use } from '../reading.ts';
import { textValue } from '../settings/value.ts';
import { usesOfShape } from './settings.ts';

/** Others, such as those of an image, are for a PHP that runs elsewhere. */
export const iniFile = /^(?:public\/)?(?:php|\.user)\.ini$/;

/** The first server in which PHP keeps its sessions. */
export function sessionStore(file: string, text: string): Use[] {
  if (!/^[ \t]*session\.save_handler\s*=\s*["']?redis\b/m.test(text)) return [];
  const lines = text.split('\n');
  const index = lines.findLastIndex((line) => /^\s*session\.save_path\s*=/.test(line));
  const address = /=\s*["']?((?:tcp|tls|unix):\/\/[^\s"',]+)/.exec(lines[index] ?? '')?.[1];
  // PHP fills in variables. Only watching it shows the result.
  if (address === undefined || address.includes('${')) return [];
  return usesOfShape(textValue(address, { file, line: index + 1 }), { library: 'phpredis', use: 'SESSION' });
}
