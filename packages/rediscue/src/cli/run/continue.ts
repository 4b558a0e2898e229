import { jsonText } from '../../common/values/json.ts';
import { confirmRun } from '../../run/commands/confirm/confirm.ts';
import { resumeRun, stopRun, type UndoRequest, undoRun } from '../../run/commands/continue.ts';
import { newestUndoable } from '../../run/commands/history.ts';
import type { Call, Outcome, World } from '../command.ts';
import type { confirmOptions, continueOptions, historyOptions } from '../commands/run/options.ts';
import { runCallbacks, showRun } from './callbacks.ts';

type ContinueCall = Call<typeof continueOptions> & { options: { 'accept-data-loss'?: boolean } };

function continueRequest({ arguments: [run], options }: ContinueCall, world: World): UndoRequest {
  const { target, yes, 'accept-data-loss': acceptsDataLoss = false } = options;
  return { run, target, yes, acceptsDataLoss, ...runCallbacks(options, world) };
}

export async function runUndo(call: ContinueCall, world: World): Promise<Outcome> {
  const [run = await newestUndoable(world)] = call.arguments;
  return showRun(await undoRun({ ...continueRequest(call, world), run }, world), call.options, world);
}

export async function runResume(call: ContinueCall, world: World): Promise<Outcome> {
  return showRun(await resumeRun(continueRequest(call, world), world), call.options, world);
}

export async function runConfirm(
  { arguments: [run], options }: Call<typeof confirmOptions>,
  world: World,
): Promise<Outcome> {
  return showRun(await confirmRun({ run }, world), options, world);
}

export async function runStop(
  { arguments: [run], options }: Call<typeof historyOptions>,
  world: World,
): Promise<Outcome> {
  const document = stopRun({ run }, world);
  const text = `${document.id} stops after its present step. You can continue or undo it then.\n`;
  return { status: 0, stdout: options.json ? jsonText(document) : text };
}
