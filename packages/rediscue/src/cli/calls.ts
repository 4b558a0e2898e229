import type { Context } from '../common/context.ts';
import { errors } from '../common/errors.ts';
import { hideSecrets, rememberSecretsIn, rememberSecretsOf } from '../common/secrets/known-secrets.ts';
import type { Answer, CallName, Handlers, RequestOf } from '../watch/calls/contract.ts';
import { asFailure } from './failure.ts';

/** The function behind each call of the agent. Only the one that is called is loaded. */
export const handlers: Handlers = {
  diagnose: {
    run: async (request, context) =>
      (await import('../run/diagnose/diagnose-project.ts')).diagnoseProject(request, context),
  },
  runbooks: { run: async (_, context) => (await import('../run/commands/list.ts')).allRunbooks(context) },
};

/** Runs a call for another process. An error is an answer too, and no part of a secret is in either. */
export async function answerCall<Name extends CallName>(
  name: Name,
  request: RequestOf<Name>,
  context: Context,
): Promise<Answer<Name>> {
  rememberSecretsIn(textsIn(request).join(' '));
  rememberSecretsOf(context.environment);
  let answer: Answer<Name>;
  try {
    answer = { kind: 'done', document: await handlers[name].run(request, context) };
  } catch (thrown) {
    const isAbort = context.signal.aborted && thrown instanceof Error && thrown.name === 'AbortError';
    const { code, exit, message, hint } = isAbort ? errors.interrupted({}) : asFailure(thrown);
    answer = { kind: 'failed', error: { code, exit, message, hint } };
  }
  return JSON.parse(hideSecrets(JSON.stringify(answer)));
}

function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}
