import type { Context } from '../common/command/context.ts';
import { errors, isRediscueError } from '../common/errors/errors.ts';
import { type Address, addressText } from '../common/network/address.ts';
import { printable } from '../common/text/printable.ts';
import { loadConfig } from '../config/load.ts';
import { refuseNearMiss } from '../config/refuse-near-miss.ts';
import type { DiagnoseRequest } from '../diagnose/request.ts';
import { probeErrors } from '../diagnose/sources/probes/errors.ts';
import { activeTunnel } from '../diagnose/sources/probes/tunnel.ts';
import { isServerAt } from '../diagnose/targets/configured.ts';
import { isPublishedTwin } from '../diagnose/targets/containers.ts';
import { targetsOf } from '../diagnose/targets/index.ts';
import { whyOtherServer } from '../diagnose/targets/other-server.ts';
import { withTimeToRead } from '../diagnose/targets/project/files.ts';
import { inDatabase, type Target } from '../redis/target/index.ts';
import { isSame } from '../redis/target/same.ts';

/** Time for reading what the project declares. */
const readingMs = 10_000;

type Choice = Pick<DiagnoseRequest, 'skipsUnits' | 'followsSetUp' | 'isOfRun'>;

/**
 * The one target of a command: a URL, a name of rediscue.yaml, the folder of a stack of ours, or without a text what
 * the project declares, where that is one place. The address of a stack of ours, or nothing at all, means the stack.
 * Throws `diagnose/no-target`, `cli/several-targets`, `config/unknown-target`, `stack/stopped` and `server/unusable`.
 */
export async function oneTarget(text: string | undefined, context: Context, choice: Choice = {}): Promise<Target> {
  if (text?.includes('://') || activeTunnel() !== null)
    return declaredTarget(text, context, null, { ...choice, followsSetUp: false });
  const { proxyAddress, refuseStopped, stackTarget } = await import('./stack-target.ts');
  const stack = await stackTarget(text ?? '.rediscue', context);
  if (stack === null) return declaredTarget(text, context, null, choice);
  const declared =
    text !== undefined
      ? stack
      : await declaredTarget(text, context, { target: stack, proxy: proxyAddress('.rediscue', context) }).catch(
          (thrown: unknown) => {
            if (isRediscueError(thrown) && thrown.code === 'diagnose/no-target') return stack;
            throw thrown;
          },
        );
  if (!isSame(declared, stack)) return declared;
  refuseStopped(text ?? '.rediscue', context);
  return stack;
}

/** The same for a command that only reads. Without a text, it means the server of the set-up that is in use. */
export async function targetInUse(text: string | undefined, context: Context): Promise<Target> {
  const target = await oneTarget(text, context, { followsSetUp: true });
  return context.database === undefined ? target : inDatabase(target, context.database);
}

export type ProjectContext = Pick<Context, 'folder' | 'environment' | 'signal' | 'budgetMs'>;

/** All that the project declares. */
export const projectTargets = async (context: ProjectContext): Promise<readonly Target[]> =>
  (await readTargets(undefined, context)).found.targets;

async function readTargets(
  text: string | undefined,
  { folder, environment, signal, budgetMs = readingMs }: ProjectContext,
  choice: Choice = {},
) {
  const config = await loadConfig(folder);
  if (text !== undefined) refuseNearMiss(text, Object.keys(config?.settings.targets ?? {}));
  // Reports hide passwords. The project knows the one of a target that they name with `***`.
  const reported = text?.includes('***') ? text : null;
  const request = {
    targets: text === undefined || reported !== null ? [] : [text],
    project: folder,
    budgetMs,
    windowMs: 0,
    write: false,
    environment,
    config,
    ...choice,
    ...(reported !== null && { reported }),
    needsAppsTarget: reported === null,
  };
  const found = await withTimeToRead(request.budgetMs, (ms) => targetsOf({ ...request, budgetMs: ms }, null, signal));
  return { found, request, reported };
}

/** `stack`: the one of ours in this folder, which shows that two seeds belong to one cluster. */
async function declaredTarget(
  text: string | undefined,
  context: Context,
  stack: { target: Target; proxy: Address | null } | null = null,
  choice: Choice = {},
): Promise<Target> {
  const skipsUnits = stack !== null && text === undefined;
  const { found, request, reported } = await readTargets(text, context, { ...choice, skipsUnits });
  const meant = async (target: Target): Promise<Target> => {
    const isOfStack = stack !== null && isSame(target, stack.target);
    const why = isOfStack ? null : await whyOtherServer(target, found.model, request, context.signal);
    if (why === null) return target;
    const server = target.fact.path ?? target.fact.addresses.map(addressText).join(',');
    throw probeErrors.unusable({ server, target: null, why });
  };
  const own = found.targets.find(({ fact }) => fact.name === reported);
  if (own !== undefined) return meant(own);
  if (reported !== null) throw errors.noTarget({ masked: printable(reported) });
  const declared = found.model?.targets.filter(({ target }) => found.targets.includes(target)) ?? [];
  const targets = found.targets
    .map((target) => (stack?.proxy && isServerAt(target, stack.proxy) ? stack.target : target))
    .filter((target) => (stack !== null && isSame(target, stack.target)) || !isPublishedTwin(target, declared));
  const [first] = targets;
  if (first === undefined) throw errors.noTarget({});
  // Uses that differ in their database alone have one server.
  const joined = new Set([first]);
  const all = stack === null ? targets : [...targets, stack.target];
  // The loop also visits entries that are added while it runs.
  for (const one of joined) for (const other of all) if (isSame(one, other)) joined.add(other);
  if (targets.some((target) => !joined.has(target)))
    throw errors.severalTargets({ names: targets.map(({ fact }) => fact.name) });
  return meant(first);
}
