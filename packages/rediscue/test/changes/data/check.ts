import { World } from '../../../../../testbed/index.ts';
import { within } from '../connect.ts';
import { Findings } from './findings.ts';
import { Group } from './group.ts';
import { Judge } from './judge.ts';
import { Operator } from './operator.ts';
import type { PlayableTrial } from './scene.ts';
import { fillServers } from './set-up.ts';
import { Shell } from './shell.ts';
import type { DataTrial } from './trial.ts';
import { Writer } from './writer.ts';

export interface DataResult {
  trial: DataTrial;
  findings: Findings;
  /** Each command with what it printed. */
  transcript: string;
  /** Why the trial couldn't be played to its end, which is no pass. */
  error?: string;
}

const longestMs = 180_000;

/** Plays one trial. `build` is the rediscue.mjs of another build. */
export async function checkData(trial: PlayableTrial, build?: string): Promise<DataResult> {
  const findings = new Findings();
  let shell: Shell | undefined;
  try {
    await using world = new World();
    const group = await Group.start(world, trial);
    await using writer = new Writer(group);
    shell = new Shell(group, build);
    const actors = { trial, group, writer, shell, findings };
    const judge = new Judge(actors);
    await fillServers(group);
    await within(longestMs, trial.scene.play({ ...actors, judge, operator: new Operator(actors) }));
    await judge.expectService();
    return { trial, findings, transcript: shell.transcript };
  } catch (error) {
    return { trial, findings, transcript: shell?.transcript ?? '', error: String(error) };
  }
}
