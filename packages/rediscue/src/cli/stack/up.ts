import { hasConsent } from '../../common/consent.ts';
import { hourMs } from '../../common/duration.ts';
import { durationOf } from '../../common/duration-option.ts';
import { errors } from '../../common/errors.ts';
import { printable } from '../../common/printable.ts';
import { milliseconds } from '../../common/text/layout.ts';
import { loadConfig } from '../../config/load.ts';
import type { StackSettings } from '../../config/schema/index.ts';
import { accept } from '../../stack/acceptance/index.ts';
import { takeDown, untilCompared } from '../../stack/await.ts';
import { bringUp } from '../../stack/bring-up.ts';
import { stackCommandErrors } from '../../stack/commands/errors.ts';
import { journalEnd } from '../../stack/events.ts';
import { secretsOf } from '../../stack/files/index.ts';
import { locate, type OpenedStack } from '../../stack/open-stack.ts';
import { planUp } from '../../stack/plan-up.ts';
import type { Stack } from '../../stack/stack.ts';
import { waitedFor } from '../../stack/waited-for.ts';
import { acceptLoss } from '../../stack/wanted.ts';
import type { Call, Outcome, World } from '../command.ts';
import { sentences } from '../sentences.ts';
import { follow } from './follow.ts';
import { withMissingData } from './missing-data.ts';
import type { upOptions } from './options.ts';
import { planText } from './plan-text.ts';
import { type StartedStack, upResult } from './up-result.ts';
import { withFullDisk } from './with-problems.ts';

type UpOptions = Call<typeof upOptions>['options'];

export async function runUp({ options }: Call<typeof upOptions>, world: World): Promise<Outcome> {
  const { signal } = world;
  const location = locate(options.dir, world);
  const { folder, shown } = location;
  const timeoutMs = durationOf('--timeout', options.timeout, 1000, hourMs);
  const settings = { ...(await loadConfig(world.folder))?.settings.stack, ...given(options) };
  const notes: string[] = [];
  const onMoved = ({ port, holder }: { port: number; holder: string | null }) =>
    notes.push(`Port ${port} is in use${holder === null ? '' : ` by ${holder}`}, so Redis uses other ports.`);
  const planned = await planUp(folder, settings, { onMoved, signal });
  const { stack, changes } = planned;
  const text = planText(stack, changes, shown);
  if (options['dry-run']) {
    const shownPlan = options.json
      ? JSON.stringify({ schema: 1, stack, changes }, null, 2)
      : [...text, 'Nothing was changed.'].join('\n');
    return { status: 0, stdout: `${shownPlan}\n`, stderr: sentences(lines(notes), world.stderr) };
  }
  const question = `${text.join('\n')}\n\nApply these changes?`;
  const refusal = stackCommandErrors.noConsent({ what: 'changing the stack' });
  if (planned.needsConsent && !(await hasConsent(question, options, refusal, world)))
    return { status: 0, stdout: 'Nothing was changed.\n' };
  if (options['accept-data-loss'] && planned.exists) acceptLoss(folder);
  // `up` stops on exit only what it started.
  const isOurs = !planned.isRunning;
  // Without the time that a person took to answer.
  const began = performance.now();
  const started = await start(
    { ...location, stack },
    { timeoutMs, isOurs, stays: options.detach, mayDiffer: planned.mayDiffer },
    world,
  );
  const durationMs = performance.now() - began;
  const isHealthy = started.status.status === 'healthy' && started.proved.every(({ outcome }) => outcome !== 'failed');
  const result = upResult({ ...started, changes, durationMs, wasHealthy: planned.wasHealthy }, options, world.stdout);
  if (options.detach)
    return { status: isHealthy ? 0 : 1, stdout: result, stderr: sentences(lines(notes), world.stderr) };
  world.print(options.json ? result : `${result}${sentences(lines(notes), world.stdout)}`);
  return follow({ ...location, stack, since: await journalEnd(folder), isOurs, json: options.json }, world);
}

const lines = (notes: readonly string[]): string => notes.map((note) => `${note}\n`).join('');

/** Options of the command line win over rediscue.yaml. */
function given({ port, topology, profile, tls }: UpOptions): StackSettings {
  if (port !== undefined && !(/^\d{1,5}$/.test(port) && Number(port) >= 1 && Number(port) <= 65_535))
    throw errors.badValue({ option: '--port', value: printable(port), right: 'Use a port from 1 to 65535.' });
  return {
    ...(port === undefined ? {} : { port: Number(port) }),
    ...(topology === undefined ? {} : { topology: topology as NonNullable<StackSettings['topology']> }),
    ...(profile === undefined ? {} : { profile: profile as NonNullable<StackSettings['profile']> }),
    ...(tls ? { tls } : {}),
  };
}

/**
 * Writes the files, starts the supervisor and the servers, and checks that they work. It stops what it started if it is
 * interrupted, or if it fails and no supervisor would stay.
 */
async function start(
  { folder, shown, stack }: OpenedStack,
  { isOurs, stays, ...how }: { timeoutMs: number; isOurs: boolean; stays: boolean; mayDiffer: boolean },
  world: World,
): Promise<StartedStack> {
  const { signal } = world;
  const began = performance.now();
  let doing = 'Starting Redis';
  using _ = world.progress(() => `${doing}: ${milliseconds(performance.now() - began)}`);
  try {
    const awaited = await bringUp(folder, stack, {
      ...how,
      signal,
      onStatus: (status) => {
        doing = waitedFor(status);
      },
    });
    if (!awaited.isUp) {
      if (isOurs && !stays) await stop(folder, stack);
      throw stackCommandErrors.notUp({ folder: shown, why: awaited.why, goesOn: !isOurs || stays });
    }
    const missing = await untilCompared(folder, awaited.status, signal);
    doing = 'Checking that Redis works';
    const proved = await accept({ stack, folder, status: awaited.status, secrets: await secretsOf(folder), signal });
    const status = await withMissingData(
      withFullDisk({ ...awaited.status, missing }, folder),
      { folder, shown, stack },
      world,
    );
    return { folder, shown, stack, status, proved };
  } catch (error) {
    if (!signal.aborted) throw error;
    if (isOurs) await stop(folder, stack);
    throw stackCommandErrors.interruptedUp({ folder: shown, goesOn: !isOurs }, { cause: error });
  }
}

/** Stops what was started, even if somebody presses Ctrl-C again. */
const stop = (folder: string, stack: Stack): Promise<string[]> =>
  takeDown(folder, stack, { signal: new AbortController().signal });
