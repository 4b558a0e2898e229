import { createReadStream, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { hasConsent, type Questions } from '../../../common/command/consent.ts';
import type { Context, Progress } from '../../../common/command/context.ts';
import { errors } from '../../../common/errors/errors.ts';
import { plural } from '../../../common/text/plural.ts';
import { assertWritable } from '../../../data/backup/restore/to-server.ts';
import { askPrimaries } from '../../../data/backup/sources/ask-primaries.ts';
import { grantFor } from '../../../data/group/missing-right.ts';
import { assertFile } from '../../../data/keys/file.ts';
import { grouped, keysErrors, type Lockout, loadCommands, planOf } from '../../../data/keys/index.ts';
import { isSnapshot } from '../../../redis/rdb/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { oneTarget } from '../../../stack/one-target.ts';
import { runErrors } from '../../contract/errors.ts';
import { watchChange } from '../../guard/after.ts';
import type { Expected } from '../../guard/expected.ts';
import { evictionFor } from '../../harms/harms.ts';
import { allOf, noteOf, type Verdict } from '../../harms/verdict.ts';
import { readRuns, runsOf } from '../../journal/records.ts';
import { withPrimaries } from '../../keys/primaries.ts';
import { writeToGroup } from '../../keys/same-group.ts';
import { textsOf } from '../../servers/server.ts';

interface LoadRequest extends Progress, Questions<LoadPlan> {
  /** `-` is standard input. */
  file: string;
  target?: string | undefined;
  /** Redis may evict keys to make room. */
  acceptsDataLoss?: boolean;
  /** Commands that may lock clients out run too. */
  mayBreakClients?: boolean;
  /** Saved copies replace keys that exist. */
  overwrite?: boolean;
  dryRun?: boolean;
  yes?: boolean;
}

/** `file` and `target` are named as for a person. */
export type LoadPlan = Awaited<ReturnType<typeof planOf>> & { file: string; target: string };

type Loaded = Pick<Awaited<ReturnType<typeof loadCommands>>, 'commands' | 'failed' | 'left' | 'failures'>;

type LoadResult =
  | {
      plan: LoadPlan;
      document: { schema: 1; names: Record<string, number>; commands: number; failed: number; loaded: false };
    }
  | { verdict: Verdict; document: Loaded & { schema: 1; loaded: true } };

/** `rediscue keys load` */
export async function loadFile(request: LoadRequest, context: Context): Promise<LoadResult> {
  const { signal } = context;
  const target = await oneTarget(request.target, context);
  await assertWritable(target, signal);
  const { file: name } = request;
  const path = resolve(context.folder, name);
  const refusal = errors.noConsent({ what: target.fact.name });
  const isFile = name !== '-';
  const shown = isFile ? name : 'standard input';
  const content = (): AsyncIterable<Buffer> =>
    unlessSnapshot(isFile ? createReadStream(path, { signal }) : process.stdin, shown);
  if (isFile) await assertFile(path, name);
  // Standard input can be read once: either for the plan or for the server.
  else if (!request.yes && !request.dryRun) throw refusal;
  const isAccepted = request.acceptsDataLoss === true;
  const eviction = isFile && !isAccepted ? await evictionByFile(path, content, target, context) : null;
  if (eviction !== null && !request.dryRun)
    throw runErrors.notPossible({
      why: eviction,
      instead: 'Raise `maxmemory` first. If you can lose keys, or the file replaces keys, add --accept-data-loss.',
    });
  if (eviction !== null) request.note?.(`Warning: ${eviction}.\n`);
  const lockout = request.mayBreakClients ? null : { users: await usersOf(target, signal) };
  if (request.dryRun || !request.yes) {
    const plan = { ...(await planOf(content(), signal, lockout)), file: shown, target: target.fact.name };
    if (request.dryRun || !(await hasConsent(plan, request, refusal, request))) {
      const { names, commands, unfit } = plan;
      return {
        plan,
        document: { schema: 1, names: Object.fromEntries(names), commands, failed: unfit, loaded: false },
      };
    }
  }
  const expected: Expected = { addsData: true, evictions: isAccepted, ...(lockout === null && { errors: 'all' }) };
  // A load has no journal, so it doesn't go through the engine and its guard.
  const judge = await watchChange({ target, folder: '', signal }, expected);
  const { result, unchecked } = await writeToGroup({ target, signal }, () =>
    load(content(), name, target, lockout, request, signal),
  );
  const verdict = allOf(await judge(), noteOf(unchecked), noteOf(grantFor(result.failures[0]?.why ?? '', target)));
  return { document: { schema: 1, ...result, loaded: true }, verdict };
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
  { folder, signal }: Context,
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
  lockout: Lockout,
  { progress, overwrite = false }: LoadRequest,
  signal: AbortSignal,
): Promise<Loaded> {
  let sent = 0;
  using _ = progress?.(() => `loading ${name}: ${grouped(sent)} commands`);
  const onProgress = (commands: number) => {
    sent = commands;
  };
  try {
    return await withPrimaries(target, target.fact.database ?? 0, signal, (servers) =>
      loadCommands(content, servers, signal, onProgress, { lockout, overwrite }),
    );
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
