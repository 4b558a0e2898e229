import type { ConsumerFact, FilePlace } from '../../../../facts/index.ts';
import type { Target } from '../../../../redis/target/index.ts';
import { takesConnectionString } from '../../clients/dotnet.ts';
import type { Files, Use } from '../reading.ts';
import { aboutOf } from './beside-variables.ts';
import { readersOf } from './clients-of-target.ts';

const hostAndPort = /[=:]\s*["']?[\w.-]*:\d{2,5}["']?,?\s*(?:[#;].*)?$/;
const keyOf = (line: string): string => /^\s*(?:-\s+|export\s+)?["']?([\w.-]+)["']?\s*[=:]/.exec(line)?.[1] ?? '';

/** If the target is written as `host:port` and has no password: where a password would have to go. */
export function plainAddressOf(target: Target, uses: readonly Use[], files: Files): Pick<ConsumerFact, 'plainAddress'> {
  const [source] = target.fact.sources;
  if (target.fact.password.set || !source?.place?.line || source.part !== undefined) return {};
  const { file, line } = source.place;
  const lines = files.text(file)?.split(/\r?\n/) ?? [];
  const text = lines[line - 1] ?? '';
  const readers = readersOf(target, uses).filter((use) => aboutOf(use).isAddress);
  const client = readers.find(({ library }) => library !== null);
  if (text.includes('://') || !hostAndPort.test(text) || mayHoldPassword(client, file, keyOf(text))) return {};
  const groups = readers.map((use) => aboutOf(use).group);
  const read = uses.find((use) => use.means.endsWith('_PASSWORD') && groups.includes(aboutOf(use).group));
  const beside = passwordBeside(lines, { file, line });
  const password = read?.variable && read.variable !== beside?.name ? { name: read.variable, place: null } : beside;
  const passesNone = (read === undefined && !client?.mayHoldMore && client?.client) || null;
  return { plainAddress: { password, passesNone } };
}

/** The same setting may take a URL, or options after the address as in .NET. */
function mayHoldPassword(client: Use | undefined, file: string, key: string): boolean {
  if (client?.library == null) return /ur[il]|dsn|connection|appsettings/i.test(`${key} ${file}`);
  return takesConnectionString(client.library) || (client.form ?? 'url') === 'url';
}

/** `Password` beside `Host` in one section, or `REDIS_PASSWORD` beside `REDIS_ADDRESS`. */
function passwordBeside(
  lines: readonly string[],
  { file, line }: { file: string; line: number },
): { name: string; place: FilePlace } | null {
  const own = lines[line - 1] ?? '';
  const prefix = keyOf(own).replace(/(?:host|addr(?:ess)?|server|endpoint|ur[il])$/i, '');
  const indent = (text: string) => text.search(/\S/);
  const endsSection = (text: string) => /^\s*\[/.test(text) || (indent(text) !== -1 && indent(text) < indent(own));
  const start = lines.findLastIndex((text, index) => index < line && endsSection(text));
  for (let index = start + 1; index < lines.length && !endsSection(lines[index] ?? ''); index += 1) {
    const name = keyOf(lines[index] ?? '');
    if (name.startsWith(prefix) && /^(?:pass(?:word|wd)?|pwd|auth)$/i.test(name.slice(prefix.length)))
      return { name, place: { file, line: index + 1 } };
  }
  return null;
}
