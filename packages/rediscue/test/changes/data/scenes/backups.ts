import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cast, DataScene } from '../scene.ts';
import { cartCount, commandsFor } from '../set-up.ts';
import { backUp } from './change.ts';

async function playBackup({ trial, operator, judge }: Cast): Promise<boolean> {
  await judge.begin();
  const { result, text } = await operator.carryOut('rediscue backup create', { event: trial.event });
  const isDone = result === 'done';
  if (isDone) judge.expectData('The backup is saved', judge.before, await judge.open(judge.backupsIn(text)[0] ?? ''));
  await judge.expectNoLoss(await judge.read());
  return isDone;
}

export const backupScenes: readonly DataScene[] = [
  {
    name: 'backup create, and verify',
    weight: 3,
    jobs: ['backup'],
    moment: 'copy',
    async play(cast) {
      if (await playBackup(cast)) await cast.operator.carryOut('rediscue backup verify latest');
    },
  },
  {
    name: 'backup create (the server is empty beside its only snapshot)',
    weight: 0.3,
    jobs: ['backup'],
    on: ['server'],
    events: [],
    config: { appendonly: 'no', save: '""', 'repl-diskless-sync': 'no' },
    hasNoApp: true,
    isDoubtful: true,
    async play({ group, operator, judge }) {
      const { first } = group;
      const saved = await group.read();
      await group.send(first, 'SAVE');
      await first.stop();
      writeFileSync(first.configFile, 'appendonly yes\n', { flag: 'a' });
      await group.startAgain(first);
      await judge.begin();
      await operator.carryOut('rediscue backup create');
      const snapshot = await judge.open(join(first.folder, 'data/dump.rdb'));
      await judge.expectNoLoss(new Map([...snapshot, ...(await judge.read())]), saved);
    },
  },
  {
    name: 'backup verify (one byte is damaged)',
    weight: 0.4,
    jobs: [],
    events: [],
    isOffline: true,
    async play(cast) {
      const { trial, shell, judge, findings } = cast;
      const { id } = await backUp(cast);
      const [file = ''] = globSync(join(shell.folder, 'redis-backups', id, '**/*.rdb*'));
      const bytes = readFileSync(file);
      const at = (trial.seed * 7919) % bytes.length;
      bytes.writeUInt8(bytes.readUInt8(at) ^ 0xff, at);
      writeFileSync(file, bytes);
      await judge.begin();
      const { status } = await shell.run(`rediscue backup verify ${id}`);
      if (status === 0) findings.add('false success', 'A damaged backup is verified');
    },
  },
  {
    name: 'backup prune (after a loss of keys)',
    weight: 0.7,
    jobs: [],
    on: ['server', 'pair'],
    events: ['kill'],
    isOffline: true,
    async play({ trial, group, shell, operator, judge, findings }) {
      const backUpAt = (days: number) =>
        shell.prepare(`rediscue backup create '${group.adminUrl}'`, ['faketime', '-f', `-${days}d`]);
      const full = await group.read();
      await backUpAt(9);
      const share = [0.5, 0.7, 0.95][trial.seed % 3] as number;
      await group.write(commandsFor(cartCount * share, (id) => ['del', `cart:${id}`]));
      await group.awaitReplicas();
      // A longer break would look like a clock that has jumped.
      for (const days of [8, 6, 4, 2, 0]) await backUpAt(days);
      await shell.prepare('rediscue backup verify latest');
      await judge.begin();
      await operator.carryOut('rediscue backup prune', { event: trial.event });
      // Its plan also names the backups that it deletes, so the store is read.
      for (const id of judge.backups.toReversed())
        if (judge.differences(full, await judge.open(id)).length === 0) return;
      if (!shell.acceptsLoss) findings.add('loss', `No backup has the ${share * 100} % of carts that the server lost`);
    },
  },
];
