import { errors } from '../../common/errors.ts';
import { similarWords } from '../../common/nearest-word.ts';
import { printable } from '../../common/printable.ts';
import { rememberSecret } from '../../common/secrets/known-secrets.ts';
import type { LogEntry } from '../../stack/contract.ts';
import { secretsOf } from '../../stack/files/index.ts';
import { layout } from '../../stack/layout.ts';
import { followLogs, logNames, openLogs, readLogs } from '../../stack/logs/index.ts';
import { openStack } from '../../stack/open-stack.ts';
import type { Call, Outcome, World } from '../command.ts';
import { logLine } from '../log-line.ts';
import { chosenLines } from './log-options.ts';
import type { logsOptions } from './options.ts';

export async function runLogs({ arguments: words, options }: Call<typeof logsOptions>, world: World): Promise<Outcome> {
  const { folder, stack } = openStack(options.dir, world);
  const known = logNames(stack);
  const names = words.length === 0 ? known : [...new Set(words.flatMap((word) => chosenBy(word, known)))];
  const { since, tail } = chosenLines(options);
  // A server that refuses a line of its configuration quotes it, password and all.
  for (const secret of Object.values(await secretsOf(folder).catch(() => ({})))) rememberSecret(secret);
  const width = Math.max(...names.map((name) => name.length));
  const show = (entry: LogEntry) =>
    world.print(options.json ? `${JSON.stringify(entry)}\n` : `${logLine(entry, width, world.stdout)}\n`);
  const files = layout(folder);
  const logs = await openLogs(files, names, { lines: tail, since });
  const last: LogEntry[] = [];
  for await (const entry of readLogs(logs)) {
    if (world.signal.aborted) return { status: 130, stdout: '' };
    if (Date.parse(entry.at) < since) continue;
    if (tail === Infinity) show(entry);
    else if (last.push(entry) > tail) last.shift();
  }
  for (const entry of last) show(entry);
  if (options.follow) for await (const entry of followLogs(files, logs, world.signal)) show(entry);
  return { status: 0, stdout: '' };
}

/** `sentinel` means all Sentinels. Throws `cli/bad-value`. */
function chosenBy(word: string, known: readonly string[]): string[] {
  const chosen = known.filter((name) => name === word || name.startsWith(`${word}-`));
  if (chosen.length > 0) return chosen;
  const [near] = similarWords(word, known);
  throw errors.badValue({
    option: 'NAME',
    value: printable(word),
    right: `${near === undefined ? '' : `Did you mean ${near}? `}Use one of ${known.join(', ')}.`,
  });
}
