import { isRediscueError } from '../../common/errors/errors.ts';
import { loadConfig } from '../../config/load.ts';
import type { CommandEnvironment, Failure, Result } from './session-messages.ts';

/** Reads the settings or the targets, which the agent needs before it can probe. */
export async function readProject(question: CommandEnvironment & { targets?: readonly string[] }): Promise<Result> {
  const { folder, environment, targets } = question;
  // The copy reads every setting, so a path with an unset variable is refused here, and not while it is sent.
  if (targets === undefined) return { settings: structuredClone((await loadConfig(folder))?.settings ?? {}) };
  const { findTargets } = await import('../../run/diagnose/find-targets.ts');
  return { targets: await findTargets({ folder, environment, targets }, { mayLackToken: true }) };
}

/** An error, as it can be sent to another process. */
export function failed(error: unknown): Failure {
  if (!isRediscueError(error)) return { error: String(error) };
  const { code, exit, message, hint } = error;
  return { error: String(error), refusal: { code, exit, message, hint } };
}
