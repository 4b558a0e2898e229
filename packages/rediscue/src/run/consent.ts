import { hasConsent, type Questions } from '../common/consent.ts';
import type { Context } from '../common/context.ts';
import type { RediscueError } from '../common/errors.ts';
import type { Target } from '../redis/target/index.ts';
import { oneTarget } from '../stack/one-target.ts';
import { runErrors } from './errors.ts';
import { productionIn } from './guard/production.ts';

interface Asking {
  yes: boolean;
  /** As the person named it. */
  target?: string | undefined;
}

/**
 * Whether a change may be made. If rediscue.yaml says that the target is production, the person types its name; with
 * `--yes`, the command has to name it. Throws `refusal` where there is no terminal to ask on, and `run/production`.
 */
export async function mayChange(
  question: string,
  target: Target | null,
  { yes, target: named }: Asking,
  refusal: RediscueError,
  context: Context & Questions,
): Promise<boolean> {
  const name = target && (await productionName(target, context));
  if (name === null) return hasConsent(`${question}\nDo this now?`, { yes }, refusal, context);
  if (yes && named === name) return true;
  if (yes) throw runErrors.production({ name });
  return typedName(question, name, refusal, context);
}

/**
 * Consent for a command on data. Production has to be named only if the way back is waived: scripts that keep a copy
 * go on working. `waiver`: the option that waives it, or null. `as`: how the command takes a target, such as `--to`.
 */
export async function mayChangeData<Plan>(
  plan: Plan,
  {
    target,
    named,
    waiver,
    as,
  }: { target: Target; named: string | undefined; waiver: string | null; as: string | null },
  refusal: RediscueError,
  request: Questions<Plan> & { yes?: boolean },
  context: Context,
): Promise<boolean> {
  const name = waiver === null ? null : await productionName(target, context);
  if (waiver === null || name === null) return hasConsent(plan, request, refusal, request);
  if (request.yes && named !== name) throw runErrors.production({ name, waived: { waiver, as } });
  const answer = request.yes || ((await request.ask?.(plan, { expected: name })) ?? null);
  if (answer === null) throw refusal;
  return answer;
}

async function typedName(
  question: string,
  name: string,
  refusal: RediscueError,
  context: Context & Questions,
): Promise<boolean> {
  const answer = await context.ask?.(`${question}\nThis is production. Type ${name} to do it:`, { expected: name });
  if (answer === null || answer === undefined) throw refusal;
  return answer;
}

/** The name in rediscue.yaml of a target that is production, whatever the person called it; null for any other. */
export const productionName = (target: Target, context: Context): Promise<string | null> =>
  productionIn(context.folder, target, (name) => oneTarget(name, context).catch(() => null));
