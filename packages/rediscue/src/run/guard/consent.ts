import { hasConsent, type Questions } from '../../common/command/consent.ts';
import type { Context, Progress } from '../../common/command/context.ts';
import type { RediscueError } from '../../common/errors/errors.ts';
import type { Target } from '../../redis/target/index.ts';
import { oneTarget } from '../../stack/one-target.ts';
import { runErrors } from '../contract/errors.ts';
import { productionIn } from '../harms/production.ts';
import type { Plan } from '../plan/runbook.ts';

interface Asking {
  yes?: boolean | undefined;
  /** As the person named it. */
  target?: string | undefined;
}

/**
 * Whether a change may be made. If rediscue.yaml says that the target is production, the person types its name; with
 * `--yes`, the command has to name it. Throws `refusal` where there is no terminal to ask on, and `run/production`.
 */
export async function isAllowed(
  target: Target | null,
  { yes, target: named }: Asking,
  refusal: RediscueError,
  context: Context,
  ask: (production: string | null) => Promise<boolean | null> | undefined,
): Promise<boolean> {
  const name = target && (await productionName(target, context));
  if (yes && name !== null && named !== name) throw runErrors.production({ name });
  return hasConsent(name, { yes }, refusal, { ask: async (production) => (await ask(production)) ?? null });
}

/** The same for a change that is described by a text. */
export const mayChange = (
  question: string,
  target: Target | null,
  asking: Asking,
  refusal: RediscueError,
  context: Context & Questions,
): Promise<boolean> =>
  isAllowed(target, asking, refusal, context, (production) => askToChange(question, production, context));

/** For a run that nobody confirms after reading its plan. Throws `run/not-possible` if it would lose data. */
export function refuseUnacceptedLoss({ loss }: Pick<Plan, 'loss'>): void {
  if (loss === undefined) return;
  throw runErrors.notPossible({ why: loss.what.replace(/\.$/, ''), instead: `If you accept that: ${loss.command}` });
}

/** Asks whether to do what the text says. For production, only its name means yes. */
export async function askToChange(
  text: string,
  production: string | null,
  questions: Questions,
): Promise<boolean | null> {
  const answer =
    production === null
      ? questions.ask?.(`${text}\nDo this now?`)
      : questions.ask?.(`${text}\nThis is production. Type ${production} to do it:`, { expected: production });
  return (await answer) ?? null;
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

/** The name in rediscue.yaml of a target that is production, whatever the person called it; null for any other. */
export const productionName = (target: Target, context: Context & Progress): Promise<string | null> =>
  productionIn(
    context.folder,
    target,
    (name) => oneTarget(name, context).catch(() => null),
    (name) => context.note?.(`Not checked: whether ${target.fact.name} belongs to ${name}, which is production.\n`),
  );
