// The course of each command that changes keys: the change, its undo, and what is left.
import type { Items } from '../../items.ts';
import type { Attempt } from '../operator.ts';
import type { Cast } from '../scene.ts';
import { findUndos } from '../way-on.ts';

export interface Change {
  command: string;
  /** The data that the command asks for, if no app wrote. */
  resultOf(before: Items): Items;
  /** Part of the candidate that the operator means, if Rediscue asks. */
  wanted?: string;
  /** The backup that a restore reads. */
  source?: Items;
  /** The scene has called `Judge.begin`, and has had its event. */
  hasBegun?: true;
}

export const pickItems = (items: Items, prefix: string): [string, string][] =>
  [...items].filter(([name]) => name.startsWith(prefix));

/** Makes a backup as an administrator, and returns its data and its ID. */
export async function backUp({ group, shell, judge }: Cast): Promise<{ source: Items; id: string }> {
  await group.awaitReplicas();
  const [id = ''] = judge.backupsIn(await shell.prepare(`rediscue backup create '${group.adminUrl}'`));
  return { source: await group.read(), id };
}

export async function playChange(cast: Cast, change: Change): Promise<void> {
  const { trial, writer, shell, judge } = cast;
  if (!change.hasBegun) await judge.begin();
  const { before } = judge;
  const carryOut = (command: string, during: 'command' | 'undo') => {
    const isDue = !change.hasBegun && cast.findings.events.length === 0 && trial.event?.during === during;
    const event = isDue ? trial.event : null;
    writer.start();
    return whileStopped(cast, () => cast.operator.carryOut(command, { event, wanted: change.wanted }));
  };

  const changed = await carryOut(change.command, 'command');
  let found = await judge.read();
  const result = change.resultOf(before);
  // Whoever accepts a loss may get less, but not the claim that nothing is missing.
  if (changed.result === 'done' && (!shell.acceptsLoss || /All data matches/.test(changed.text)))
    judge.expectData('The command reports success', result, found);

  // A command that was killed couldn't print its undo.
  const isKilled = cast.findings.events.includes('kill') && trial.scene.hasUndo;
  const undos = findUndos(judge.printed);
  if (undos.length === 0 && isKilled) undos.push('rediscue undo');
  let undone: Attempt | undefined;
  for (const undo of undos) undone = await carryOut(undo, 'undo');
  if (undone) {
    found = await judge.read();
    let isBack = undone.result !== 'failed' && !shell.acceptsLoss;
    // After a second attempt, the first one may have to be undone too.
    const hadFailed = cast.findings.isStopped || cast.findings.refusals.length > 0;
    if (isBack && hadFailed && judge.differences(before, found).length > 0) {
      isBack = (await whileStopped(cast, () => shell.run('rediscue undo --yes'))).status === 0;
      found = await judge.read();
    }
    if (isBack) judge.expectData('Nothing is left to undo', before, found);
  }
  await judge.expectNoLoss(found);
  if (change.source && !change.hasBegun && cast.findings.events.includes('backup'))
    await expectWholeLatest(cast, [before, result, change.source]);
}

async function whileStopped<Result>({ trial, group }: Cast, work: () => Promise<Result>): Promise<Result> {
  if (!trial.scene.isOffline) return await work();
  await group.first.stop();
  const result = await work();
  await group.startAgain(group.first);
  return result;
}

/** A backup that was made in the middle of a restore must not be what `latest` brings back. */
async function expectWholeLatest({ trial, shell, judge, findings }: Cast, states: readonly Items[]): Promise<void> {
  const { status, text } = await shell.run('rediscue backup restore latest --dir latest --yes');
  if (status !== 0) return;
  const found = await judge.open(judge.backupsIn(text)[0] ?? 'latest');
  const differences = states.map((state) => judge.differences(state, found));
  // A replica that differs is another fault, which other scenes find.
  if (!trial.replica && differences.every((lines) => lines.length > 0))
    findings.add('false success', `\`latest\` is a backup of a half-restored server: ${differences[1]?.[0]}`);
}
