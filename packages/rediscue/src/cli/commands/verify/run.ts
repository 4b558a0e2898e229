import { errors } from '../../../common/errors.ts';
import { usualCategories } from '../../../verify/category.ts';
import type { VerifyCheck } from '../../../verify/check.ts';
import { checksFor } from '../../../verify/checks/index.ts';
import { formats, verify } from '../../../verify/index.ts';
import { smokeChecks } from '../../../verify/smoke/index.ts';
import type { Outcome, World } from '../../command.ts';
import { repeatedCall } from '../../repeated-call.ts';
import { leftOutOf } from './left-out.ts';
import type { SmokeCall, VerifyCall } from './options.ts';
import { agree } from './plan.ts';
import { subjectOf } from './subject.ts';

/** An interruption waits until whatever a check replaces is there again. */
export async function runVerify(call: VerifyCall, world: World): Promise<Outcome> {
  try {
    return await verifyAll(call, world);
  } catch (error) {
    throw world.signal.aborted ? errors.interrupted({}, { cause: error }) : error;
  }
}

async function verifyAll(call: VerifyCall, world: World): Promise<Outcome> {
  const format = formatOf(call.options);
  const { subject, config } = await subjectOf(
    call,
    {
      cloud: call.options.cloud,
      cloudFacts: call.options['cloud-facts'],
      noWrite: call.options['no-write'] || call.options['dry-run'],
    },
    world,
  );
  const all = checksFor(subject.settings);
  const wanted = chosen(all, call.options);
  const leftOut = leftOutOf([...all, ...smokeChecks], call.options['no-write'], config);
  const running = wanted.filter(({ name }) => !leftOut.has(name));
  const plan = await agree(running, subject, call, world);
  if (plan !== null) return plan;
  return show(wanted, subject, { leftOut, all, format, isOrdered: true, call }, world);
}

export async function runSmoke(call: SmokeCall, world: World): Promise<Outcome> {
  const format = formatOf(call.options);
  const { subject, config } = await subjectOf(call, {}, world);
  const leftOut = leftOutOf([...checksFor(subject.settings), ...smokeChecks], false, config);
  return show(smokeChecks, subject, { leftOut, all: smokeChecks, format, isOrdered: false, call }, world);
}

interface Shown {
  leftOut: ReturnType<typeof leftOutOf>;
  all: readonly VerifyCheck[];
  format: keyof typeof formats;
  isOrdered: boolean;
  call: SmokeCall;
}

async function show(
  checks: readonly VerifyCheck[],
  subject: Parameters<typeof verify>[1],
  { leftOut, all, format, isOrdered, call }: Shown,
  world: World,
): Promise<Outcome> {
  let current = 'Starting';
  using _ = world.progress(() => current);
  const onCheck = ({ name }: VerifyCheck) => {
    current = `Checking ${name}`;
  };
  const report = await verify(checks, subject, { leftOut, all, isOrdered, onCheck });
  const screen = {
    ...world.stdout,
    verbose: call.options.verbose,
    again: repeatedCall('diagnose', { arguments: call.arguments, options: {} }),
    // For a named environment, `diagnose --fix` may change another file.
    canFix: call.options.env === undefined,
  };
  return { status: report.status === 'passed' ? 0 : 1, stdout: formats[format](report, subject.report, screen) };
}

function formatOf({ json, format }: SmokeCall['options']): keyof typeof formats {
  if (json && format !== undefined && format !== 'json')
    throw errors.conflictingOptions({
      options: `--json and --format ${format}`,
      why: '--json is the short form of --format json.',
    });
  return json ? 'json' : ((format as keyof typeof formats | undefined) ?? 'text');
}

function chosen(all: readonly VerifyCheck[], { category, level }: VerifyCall['options']): readonly VerifyCheck[] {
  const named: readonly string[] = category.length > 0 ? category : usualCategories;
  return all.filter((check) => named.includes(check.category) && (level === 'gate' || check.level === 'must'));
}
