import type { Context } from '../../common/command/context.ts';
import { loadConfig } from '../../config/load.ts';
import type { DiagnoseRequest } from '../../diagnose/request.ts';
import { withTimeToRead } from '../../diagnose/targets/project/files.ts';
import { reachTargets } from '../../diagnose/targets/reach.ts';
import { configuredName } from '../../facts/targets/source-name.ts';
import type { ReachedTarget } from '../../redis/target/index.ts';
import { ownStack } from './own-stack.ts';

/** A target, and how its servers are reached from here. It holds secrets. */
export interface ProjectTarget extends ReachedTarget {
  /** What a person types to mean this one alone; null where it has no name. */
  argument: string | null;
}

const budgetMs = 10_000;

/** The servers that `diagnose` checks in this folder, or those that are named. */
export async function findTargets(
  { folder, environment, targets: names }: Pick<Context, 'folder' | 'environment'> & { targets: readonly string[] },
  options: Pick<DiagnoseRequest, 'mayLackToken' | 'followsSetUp'> = {},
): Promise<ProjectTarget[]> {
  const config = await loadConfig(folder);
  const probing = { environment, project: folder, windowMs: 0, write: false, ...options };
  const request = { ...probing, targets: names, config, ownStack: ownStack(folder, folder) };
  const { signal } = new AbortController();
  const { reached } = await withTimeToRead(budgetMs, (ms) => reachTargets({ ...request, budgetMs: ms }, signal));
  const typed = names.filter((text) => !Object.hasOwn(config?.settings.targets ?? {}, text));
  // Those that were typed as addresses come last.
  return reached.map((each, index) => ({
    ...each,
    argument: typed[index - (reached.length - typed.length)] ?? configuredName(each.target.fact),
  }));
}
