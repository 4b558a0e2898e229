import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../../../../testbed/index.ts';
import { infoOf } from '../connect.ts';
import { dataFolderOf } from '../runners/installed.ts';
import type { Props, Scene } from '../scene.ts';
import { crash } from './faults.ts';

type Surprise = Partial<Scene> & { situation: string };

const [snapshots, log] = [{ save: '3600 1' }, { appendonly: 'yes' }];

const edited = (line: string, config: Scene['config']): Surprise => ({
  situation: `file edited to ${line}`,
  config,
  traits: ['own-file'],
  prepare: async ({ stage }) => appendFileSync(stage.first.configFile, `${line}\n`),
});

const logByHand = (value: string, config: Scene['config']): Surprise => ({
  situation: `unsaved appendonly ${value}`,
  config,
  prepare: async ({ stage }) => {
    await stage.configureByHand('appendonly', value);
    await eventually('the log is written', async () => {
      const info = await stage.on(stage.first, infoOf);
      return info.aof_rewrite_in_progress === '0' && info.aof_rewrite_scheduled === '0';
    });
  },
});

/** Somebody has put a backup in the place of the running server's snapshot. It has keys that the server lacks. */
async function copySnapshotIn({ stage }: Props): Promise<void> {
  const file = join(dataFolderOf(stage.first), 'dump.rdb');
  const saveAfter = async (call: string) => {
    await stage.send([stage.first], 'EVAL', `for id = 1, 2000 do redis.call(${call}) end`, '0');
    await eventually('it saves', () => stage.send([stage.first], 'SAVE'));
  };
  await saveAfter("'SET', 'invoice:' .. id, id");
  stage.copiedIn = readFileSync(file);
  await saveAfter("'DEL', 'invoice:' .. id");
  // Redis notes the time of its last save in seconds.
  await sleep(3000);
  writeFileSync(file, stage.copiedIn);
}

const logInFile = edited('appendonly yes', snapshots);
const promoted: Surprise = {
  situation: 'promoted, role in arguments',
  traits: ['promoted-unsaved', 'role-in-arguments'],
};
const surprises: readonly Surprise[] = [
  { situation: 'promoted, role in file', traits: ['promoted-unsaved', 'role-in-file'] },
  promoted,
  logInFile,
  edited('appendonly no', log),
  edited('dbfilename shop.rdb', snapshots),
  logByHand('yes', {}),
  logByHand('no', { ...log, ...snapshots }),
  { situation: 'copied-in snapshot', config: snapshots, prepare: copySnapshotIn },
  { situation: 'copied-in snapshot, no persistence', config: {}, prepare: copySnapshotIn },
  { situation: 'unsaved user', traits: ['user-by-hand'] },
];

const common = { on: ['server'], leavesNoTrace: true, isPerServer: true, startsDifferently: true } as const;
const killed = { command: 'diagnose', advice: 'runbook', needsServerFiles: true, outage: crash, undo: null } as const;

/** Servers whose next start doesn't bring back what runs now, and a replica that isn't ready to take over. */
export const restartScenes: readonly Scene[] = [
  ...surprises.map((each) => ({ command: 'run restart-redis', ...common, ...each })),
  ...['run restart-container', 'run recreate-container'].flatMap((command) =>
    [{ situation: 'with a past' }, promoted].map((each): Scene => ({ command, runner: 'docker', ...common, ...each })),
  ),
  { ...common, ...killed, ...logInFile, situation: `killed, ${logInFile.situation}` },
  ...['run promote-replica', 'failover LAST --target URL'].map(
    (command): Scene => ({ command, situation: 'replica lacks the user', on: ['pair'], traits: ['user-by-hand'] }),
  ),
];
