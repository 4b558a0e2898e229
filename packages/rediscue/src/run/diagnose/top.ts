import { setTimeout as sleep } from 'node:timers/promises';
import type { Context, Progress } from '../../common/command/context.ts';
import { durationOf } from '../../common/command/duration-option.ts';
import { documentInUse } from '../../common/command/printed-command.ts';
import { type ClusterNames, kubernetesOf } from '../../diagnose/sources/probes/kubernetes/request.ts';
import { TargetMeter, type TopDocument } from '../../diagnose/top.ts';
import { targetInUse } from '../../stack/one-target.ts';
import { type HistorySource, historyOf } from './history.ts';

export interface TopRequest extends ClusterNames, Progress, HistorySource {
  /** Default: the project's Redis. */
  target?: string | undefined;
  /** A duration, such as `3s`. */
  window: string;
  /** Whether a short sample may be taken with MONITOR. */
  sample: boolean;
}

/** The first of many windows is short, so that the first table comes soon. */
const firstWindowMs = 700;
/** A server that is down fails at once. */
const minPauseMs = 500;
const windowsPerHistory = 10;

/** `rediscue top --once`. Throws `server/unusable` and `top/no-info` if no server can be measured. */
export async function top(request: TopRequest, context: Context): Promise<TopDocument> {
  const { windowMs, ...options } = await optionsOf(request, context);
  using _ = request.progress?.(() => `Measuring for ${request.window}`);
  using meter = await TargetMeter.open(options, context.signal);
  const document = await meter.measure(windowMs, await historyOf(context.folder, request));
  return documentInUse(document, options.target.nameInUse);
}

/** `rediscue top`: one window after the other, until the context's signal aborts. Then it throws. */
export async function* topWindows(request: TopRequest, context: Context): AsyncGenerator<TopDocument, never> {
  const { signal } = context;
  const { windowMs, ...options } = await optionsOf(request, context);
  const withProgress = async <Result>(work: Promise<Result>) => {
    using _ = request.progress?.(() => 'Measuring');
    return await work;
  };
  using meter = await withProgress(TargetMeter.open(options, signal));
  let history = await historyOf(context.folder, request);
  const { nameInUse } = options.target;
  yield documentInUse(await withProgress(meter.measure(Math.min(firstWindowMs, windowMs), history)), nameInUse);
  for (let count = 1; ; count++) {
    const [document] = await Promise.all([meter.measure(windowMs, history), sleep(minPauseMs, undefined, { signal })]);
    yield documentInUse(document, nameInUse);
    if (count % windowsPerHistory === 0) history = await historyOf(context.folder, request);
  }
}

async function optionsOf(request: TopRequest, context: Context) {
  return {
    windowMs: durationOf('--window', request.window, 500, 600_000),
    kubernetes: kubernetesOf(request, undefined, context),
    target: await targetInUse(request.target, context),
    sample: request.sample,
    environment: context.environment,
  };
}
