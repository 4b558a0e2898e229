import { createReadStream, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { hasConsent } from '../../../common/consent.ts';
import { errors } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { plural } from '../../../common/plural.ts';
import { clean } from '../../../common/text/layout.ts';
import { assertWritable } from '../../../data/backup/restore/to-server.ts';
import { askPrimaries } from '../../../data/backup/sources/ask-primaries.ts';
import { grouped, keysErrors, type Lockout, loadCommands, planOf } from '../../../data/keys/index.ts';
import { isSnapshot } from '../../../redis/rdb/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { runErrors } from '../../../run/errors.ts';
import type { Expected } from '../../../run/guard/expected.ts';
import { evictionFor } from '../../../run/guard/harms.ts';
import { withPrimaries } from '../../../run/keys/primaries.ts';
import { readRuns, runsOf } from '../../../run/records.ts';
import { textsOf } from '../../../run/server.ts';
import { oneTarget } from '../../../stack/one-target.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { guarded } from '../../run/guarded.ts';
import type { loadOptions } from './change-options.ts';
import { assertFile } from './file.ts';
import { presentName } from './kept-file.ts';

export async function runLoad(
  { arguments: [given = '', text], options }: Call<typeof loadOptions>,
  world: World,
): Promise<Outcome> {
  const { signal } = world;
  const target = await oneTarget(text, world);
  await assertWritable(target, signal);
  const name = await presentName(given, world.folder);
  const path = resolve(world.folder, name);
  const refusal = errors.noConsent({ what: target.fact.name });
  const isFile = name !== '-';
  const shown = isFile ? name : 'standard input';
  const content = (): AsyncIterable<Buffer> =>
    unlessSnapshot(isFile ? createReadStream(path, { signal }) : process.stdin, shown);
  if (isFile) await assertFile(path, name);
  // Standard input can be read once: either for the plan or for the server.
  else if (!options.yes && !options['dry-run']) throw refusal;
  const isAccepted = options['accept-data-loss'];
  const eviction = isFile && !isAccepted ? await evictionByFile(path, content, target, world) : null;
  if (eviction !== null && !options['dry-run'])
    throw runErrors.notPossible({
      why: eviction,
      instead: 'Raise `maxmemory` first. If you can lose keys, or the file replaces keys, add --accept-data-loss.',
    });
  if (eviction !== null) world.note(`Warning: ${eviction}.\n`);
  const lockout = options['break-clients'] ? null : { users: await usersOf(target, signal) };
  if (options['dry-run'] || !options.yes) {
    const { commands, names, unfit } = await planOf(content(), signal, lockout);
    const list = names.slice(0, 12).map(([command, count]) => `${grouped(count)} ${clean(command)}`);
    const plan =
      `${shown} has ` +
      `${plural(commands, 'command')}${list.length === 0 ? '' : `: ${list.join(', ')}`}${names.length > 12 ? ', …' : ''}${unfit === 0 ? '' : `; ${grouped(unfit)} can't be loaded`}.`;
    const question = `${plan}\n\nRun them on ${target.fact.name}?`;
    if (options['dry-run'] || !(await hasConsent(question, options, refusal, world)))
      return {
        status: 0,
        stdout: options.json
          ? json({ names: Object.fromEntries(names), commands, failed: unfit, loaded: false })
          : `${plan}\nNothing was changed.\n`,
      };
  }
  const expected: Expected = { addsData: true, evictions: isAccepted, ...(lockout === null && { errors: 'all' }) };
  return guarded(
    target,
    expected,
    world,
    () => load(content(), name, target, { ...options, lockout }, world),
    options.json,
  );
}

/** Null if a server doesn't name them. */
async function usersOf(target: Target, signal: AbortSignal): Promise<string[] | null> {
  const users: string[] = [];
  for await (const {
    replies: [reply],
  } of askPrimaries(target, [['ACL', 'USERS']], signal)) {
    if (!Array.isArray(reply)) return null;
    users.push(...textsOf(reply));
  }
  return users;
}

/** Commands that take no memory. */
const freeing = /^(SELECT|DEL|UNLINK|P?EXPIRE(AT)?|PERSIST|[HX]DEL|[LSZ]REM.*|[LX]TRIM|.POP.*)$/i;

/** A key takes at least as much memory as its command takes of the file. A file that flushes makes its own room. */
async function evictionByFile(
  path: string,
  content: () => AsyncIterable<Buffer>,
  target: Target,
  { folder, signal }: World,
): Promise<string | null> {
  const size = Math.max(statSync(path).size, deletedBytes(path, folder));
  // Most files fit, and needn't be read for this.
  if ((await evictionFor(size, { target, signal })) === null) return null;
  const { commands, names } = await planOf(content(), signal);
  if (commands === 0 || names.some(([command]) => /^FLUSH/i.test(command))) return null;
  const adding = names.reduce((sum, [command, count]) => sum + (freeing.test(command) ? 0 : count), 0);
  return evictionFor((size * adding) / commands, { target, signal });
}

/** What the keys in a file of `keys delete` took in memory: the file has them compressed. 0 for other files. */
function deletedBytes(path: string, project: string): number {
  const inputs = readRuns(runsOf(project))
    .flatMap(({ operations }) => operations)
    .flatMap(({ kind, input }) =>
      kind === 'delete-keys' ? [input as { bytes: number; copy: { file: string } | null }] : [],
    );
  return inputs.find(({ copy }) => copy !== null && resolve(project, copy.file) === path)?.bytes ?? 0;
}

async function load(
  content: AsyncIterable<Buffer>,
  name: string,
  target: Target,
  options: { json: boolean; lockout: Lockout },
  world: World,
): Promise<Outcome> {
  const { signal } = world;
  let sent = 0;
  using _ = world.progress(() => `loading ${name}: ${grouped(sent)} commands`);
  const onProgress = (commands: number) => {
    sent = commands;
  };
  try {
    const { commands, failed, failures } = await withPrimaries(target, target.fact.database ?? 0, signal, (servers) =>
      loadCommands(content, servers, signal, onProgress, options.lockout),
    );
    if (options.json)
      return { status: failed === 0 ? 0 : 1, stdout: json({ commands, failed, failures, loaded: true }) };
    const lines = failures.map(
      ({ number, command, why }) => `  ${number}${command && ` ${clean(command)}`}: ${clean(why)}`,
    );
    const ran = `Ran ${plural(commands - failed, 'command')}, with ${plural(failed, 'error')}.`;
    return {
      status: failed === 0 ? 0 : 1,
      stdout: `${[ran, ...lines].join('\n')}\n`,
    };
  } catch (error) {
    if (signal.aborted) throw keysErrors.interrupted({ done: `${plural(sent, 'command')} sent` }, { cause: error });
    throw error;
  }
}

/** Its bytes would be taken for lines, and each for an unknown command. */
async function* unlessSnapshot(content: AsyncIterable<Buffer>, file: string): AsyncGenerator<Buffer> {
  let isFirst = true;
  for await (const chunk of content) {
    if (isFirst && isSnapshot(chunk)) throw keysErrors.snapshot({ file });
    isFirst = false;
    yield chunk;
  }
}

const json = (what: object): string => jsonText({ schema: 1, ...what });
