import type { Context } from '../common/command/context.ts';
import { asFailure } from '../common/errors/as-failure.ts';
import { errors } from '../common/errors/errors.ts';
import { hideSecrets, rememberSecretsIn, rememberSecretsOf } from '../common/secrets/known-secrets.ts';
import type { Answer, CallName, Handlers, RequestOf } from '../watch/calls/contract.ts';
import { aboutNamed } from './printer.ts';

const runs = () => import('../run/commands/index.ts');

/** The function behind each call of the agent. Only the one that is called is loaded. */
export const handlers: Handlers = {
  diagnose: {
    run: async (request, context) =>
      (await import('./commands/diagnose/diagnose-project.ts')).diagnoseProject(request, context),
  },
  runbooks: { run: async (_, context) => (await runs()).allRunbooks(context) },
  'run plan': {
    tidiesUp: true,
    run: async (request, context) =>
      (await (await runs()).runRunbook({ ...request, savePlan: true }, context)).document,
  },
  'run start': {
    tidiesUp: true,
    run: async ({ plan }, context) =>
      (await (await runs()).runSavedPlan({ plan, yes: true, isRead: true }, context)).document,
  },
  undo: {
    tidiesUp: true,
    run: async ({ run }, context) => (await (await runs()).undoRun({ run, yes: true }, context)).document,
  },
  'run resume': {
    tidiesUp: true,
    run: async ({ run }, context) => (await (await runs()).resumeRun({ run, yes: true }, context)).document,
  },
  'run automatic': {
    tidiesUp: true,
    run: async (_, context) => {
      const { status, document } = await (await runs()).runAutomatic({}, context);
      return { status, document };
    },
  },
  audit: {
    run: async (_, context) => (await (await import('../diagnose/audit.ts')).auditProject({}, context)).report,
  },
  keys: { run: async (request, context) => (await import('../data/commands/keys.ts')).keysReport(request, context) },
  'backup create': {
    tidiesUp: true,
    run: async (request, context) =>
      (await (await import('../data/commands/backup-create.ts')).backUp(request, context)).document,
  },
  'backup list': {
    run: async (request, context) => (await import('../data/commands/backup-list.ts')).backupList(request, context),
  },
  'backup verify': {
    tidiesUp: true,
    run: async (request, context) =>
      (await (await import('../data/commands/backup-verify.ts')).verifyStored(request, context)).document,
  },
  'backup prune': {
    run: async (request, context) => {
      const { isHeld, pruneBackups } = await import('../data/commands/backup-prune.ts');
      const { document } = await pruneBackups({ ...request, yes: true }, context);
      return { ...document, isHeld: isHeld(document) };
    },
  },
  'drill restore': {
    tidiesUp: true,
    run: async (request, context) => {
      const { drillBackup } = await import('../verify/drills/restore.ts');
      const { passed, document } = await drillBackup({ ...request, by: 'schedule' }, context);
      return { passed, document };
    },
  },
  drill: {
    tidiesUp: true,
    run: async (request, context) =>
      (await import('../verify/drills/scheduled.ts')).runScheduledDrill(request, context),
  },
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
    const { target } = request as { target?: unknown };
    const run = () => handlers[name].run(request, context);
    const document = await aboutNamed(typeof target === 'string' ? target : undefined, context.environment, run);
    answer = { kind: 'done', document };
  } catch (thrown) {
    const isAbort = context.signal.aborted && thrown instanceof Error && thrown.name === 'AbortError';
    const { code, exit, message, hint } = isAbort ? errors.interrupted({}) : asFailure(thrown);
    answer = { kind: 'failed', error: { code, exit, message, hint } };
  }
  return JSON.parse(hideSecrets(JSON.stringify(answer)));
}

/** Each text as `NAME=VALUE`, because its name can show that it is a secret. */
function textsIn(value: unknown, name = ''): string[] {
  if (typeof value === 'string') return [`${name}=${value}`];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) => textsIn(each, key));
}
