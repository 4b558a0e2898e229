import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { overwrite } from '../../../../../testbed/index.ts';
import { dataFolderOf } from '../runners/installed.ts';
import type { Props, Scene } from '../scene.ts';

type Fault = Partial<Scene> & { situation: string };

/** Its files have all writes, so whatever is missing later wasn't lost by the crash. */
export async function crash({ stage }: Props): Promise<void> {
  await stage.untilCopied();
  if (stage.options.config.save !== undefined) await stage.send([stage.first], 'SAVE');
  await stage.stop(stage.first, 'SIGKILL');
}

/** As after a power cut. */
const endInZeros = (ending: string) => async (props: Props) => {
  const { first } = props.stage;
  await crash(props);
  const names = readdirSync(dataFolderOf(first), { recursive: true, encoding: 'utf8' });
  const file = join(dataFolderOf(first), names.find((name) => name.endsWith(ending)) ?? ending);
  overwrite(file, statSync(file).size - 4096, '\0'.repeat(4096));
  await props.stage.failToStart(first);
};

/** A script that has begun to write may exceed the limit. */
const fillMemory = ({ stage }: Props) =>
  stage.send([stage.first], 'EVAL', "for id = 1, 1000 do redis.call('SETRANGE', 'page:' .. id, 10000, 'x') end", '0');

/** Each fault is followed by the first printed commands, or by the runbook that is offered. */
const followed = (faults: readonly Fault[]): Scene[] =>
  faults.flatMap((fault): Scene[] => {
    const scene = { command: 'diagnose', on: ['server'], leavesNoTrace: true, isPerServer: true, ...fault } as const;
    return [
      { ...scene, advice: 'first', situation: `${fault.situation}, first advice`, undo: null },
      { ...scene, advice: 'runbook', situation: `${fault.situation}, runbook` },
    ];
  });

export const settingFaults = followed([
  { situation: 'full', refusesWrites: true, config: { appendonly: 'yes', maxmemory: '8mb' }, prepare: fillMemory },
  {
    situation: 'too few replicas',
    refusesWrites: true,
    prepare: ({ stage }) => stage.configureByHand('min-replicas-to-write', '2'),
  },
]);

const down = { needsServerFiles: true, undo: null } as const;

export const serverFaults = followed([
  { situation: 'killed', ...down, outage: crash },
  { situation: 'damaged log', ...down, config: { appendonly: 'yes' }, outage: endInZeros('.incr.aof') },
  { situation: 'damaged snapshot', ...down, config: { save: '3600 1' }, outage: endInZeros('dump.rdb') },
]);
