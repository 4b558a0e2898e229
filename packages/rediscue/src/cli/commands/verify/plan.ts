import { hasConsent } from '../../../common/consent.ts';
import { mayChange, productionName } from '../../../run/consent.ts';
import type { VerifyCheck } from '../../../verify/check.ts';
import { verifyErrors } from '../../../verify/errors.ts';
import type { Subject } from '../../../verify/subject.ts';
import type { Outcome, World } from '../../command.ts';
import type { VerifyCall } from './options.ts';

/** Asks before a check disturbs the app. Null: go on. */
export async function agree(
  checks: readonly VerifyCheck[],
  subject: Subject,
  { arguments: named, options }: VerifyCall,
  world: World,
): Promise<Outcome | null> {
  const disturbing = checks.flatMap(({ name, disturbs }) => {
    const what = disturbs?.(subject) ?? null;
    return what === null ? [] : [{ name, what }];
  });
  const lines = disturbing.map(({ name, what }) => `  ${name}: ${what}`);
  if (options['dry-run']) return { status: 0, stdout: planText(checks, lines) };
  if (disturbing.length === 0) return null;
  const where = subject.environment === null ? '' : ` in ${subject.environment}`;
  const question = `These checks disturb your app${where}:\n${lines.join('\n')}`;
  const refusal = verifyErrors.noConsent({ checks: disturbing.map(({ name }) => name) });
  let isProduction = false;
  for (const { target } of subject.redis) {
    const name = await productionName(target, world);
    if (name === null) continue;
    isProduction = true;
    const asking = { yes: options.yes, target: named.find((each) => each === name) };
    if (!(await mayChange(question, target, asking, refusal, world))) return cancelled;
  }
  if (isProduction) return null;
  return (await hasConsent(`${question}\nRun them?`, options, refusal, world)) ? null : cancelled;
}

const cancelled: Outcome = { status: 0, stdout: 'Cancelled. Nothing was changed.\n' };

function planText(checks: readonly VerifyCheck[], disturbing: readonly string[]): string {
  const width = Math.max(...checks.map(({ name }) => name.length));
  return [
    ...checks.map(({ name, what }) => `${name.padEnd(width)}  ${what}`),
    '',
    ...(disturbing.length === 0 ? ['None of them disturbs your app.'] : ['These disturb your app:', ...disturbing]),
    'Nothing was changed.',
    '',
  ].join('\n');
}
