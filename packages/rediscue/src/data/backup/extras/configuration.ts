import { isModuleSetting } from '../../../diagnose/sources/files/redis-conf/index.ts';
import { canonicalName } from '../../../diagnose/sources/probes/server/settings.ts';
import { isSecretSetting, parseConfig, type Reply } from '../../../redis/index.ts';
import { quoted } from '../../../stack/files/directives.ts';

/** Settings that belong to one machine. A restore sets the first two for the new server. */
const ofThePlace: ReadonlySet<string> = new Set(['dir', 'aclfile', 'replicaof', 'masteruser', 'pidfile']);
/** Longer values come cut off. */
const maxCharacters = 4096;

/** Settings whose values are several arguments; all others are one. */
const lists: Readonly<Record<string, (words: readonly string[]) => string[][]>> = {
  bind: (words) => [[...words]],
  'oom-score-adj-values': (words) => [[...words]],
  'latency-tracking-info-percentiles': (words) => [[...words]],
  // One line each, as versions before 7.0 want them.
  save: (words) => inGroups(words, 2),
  'client-output-buffer-limit': (words) => inGroups(words, 4),
};

/** CONFIG GET * as a redis.conf without secrets; null for another reply. */
export function configurationText(reply: Reply): Buffer | null {
  const settings = parseConfig(reply);
  if (settings === undefined || settings.size === 0) return null;
  const lines = new Set<string>();
  for (const [name, value] of [...settings].toSorted()) {
    const known = canonicalName(name);
    if (isSecretSetting(name) || ofThePlace.has(known) || value.length >= maxCharacters) continue;
    const words = value.split(' ').filter(Boolean);
    const values = words.length > 0 && Object.hasOwn(lists, known) ? (lists[known]?.(words) ?? []) : [[value]];
    for (const each of values) lines.add(`${known} ${each.map(quoted).join(' ')}\n`);
  }
  return Buffer.from(startable([...lines].join('')));
}

/**
 * A stored configuration, also of an earlier release, with which a server of the same version starts. Settings of
 * modules become comments: without the module, which CONFIG GET doesn't name, no server starts with them.
 */
export function startable(text: string): string {
  const nameOf = (line: string) => line.split(' ', 1)[0] ?? '';
  const lines = text.split('\n').filter(Boolean);
  const isBefore7 = !lines.some((line) => nameOf(line) === 'enable-protected-configs');
  // Redis 6.2 lists these, but refuses them in a file.
  const isRefused = (line: string) => isBefore7 && (line === 'bind ""' || nameOf(line) === 'watchdog-period');
  const ofModules = lines.filter((line) => !line.startsWith('#') && isModuleSetting(nameOf(line)));
  return [
    ...lines.filter((line) => !ofModules.includes(line) && !isRefused(line)),
    ...(ofModules.length > 0 ? ['# Settings of modules, which need `loadmodule` before them:'] : []),
    ...ofModules.map((line) => `# ${line}`),
  ]
    .map((line) => `${line}\n`)
    .join('');
}

const inGroups = (words: readonly string[], size: number): string[][] =>
  Array.from({ length: Math.ceil(words.length / size) }, (_, index) => words.slice(index * size, (index + 1) * size));
