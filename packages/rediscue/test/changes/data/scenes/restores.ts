import { cpSync, globSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { infoOf } from '../../connect.ts';
import type { Items } from '../../items.ts';
import type { Cast, DataScene } from '../scene.ts';
import { changeData, commandsFor, valueFor } from '../set-up.ts';
import { backUp, pickItems, playChange } from './change.ts';

const restoreLatest = ({ group }: Cast, options = '', path = '') =>
  `rediscue backup restore latest ${options}--to '${group.url}${path}'`;

/** Restores a backup after the data has changed. */
const playRestore =
  (commandOf: (cast: Cast) => string, resultOf: (before: Items, source: Items) => Items) => async (cast: Cast) => {
    const { source } = await backUp(cast);
    await changeData(cast.group);
    await playChange(cast, { command: commandOf(cast), source, resultOf: (before) => resultOf(before, source) });
  };

const whole = { jobs: ['whole restore'], hasUndo: true } as const;
const some = { jobs: ['restore of keys'], hasUndo: true } as const;
const doubtful = { ...whole, weight: 0.25, isDoubtful: true, events: [] } as const;
const withoutCluster = ['server', 'pair', 'sentinel URL', 'sentinel address'] as const;
const dataFolderOf = ({ group }: Cast): string => join(group.first.folder, 'data');

const intoDatabase = (number: number): DataScene => ({
  ...some,
  name: `restore --db 3 into database ${number}`,
  weight: 0.6,
  on: withoutCluster,
  play: playRestore(
    (cast) => restoreLatest(cast, '--db 3 --overwrite ', `/${number}`),
    (before, source) => {
      const prefix = number === 0 ? '' : `db${number}.`;
      const moved = pickItems(source, 'db3.').map(([name, value]) => [name.replace('db3.', prefix), value] as const);
      return new Map([...before, ...moved]);
    },
  ),
});

export const restoreScenes: readonly DataScene[] = [
  { ...whole, name: 'restore --to', weight: 4, play: playRestore(restoreLatest, (_, source) => source) },
  {
    ...some,
    name: 'restore --keys',
    weight: 1.5,
    play: playRestore(
      (cast) => restoreLatest(cast, "--keys 'cart:*' "),
      (before, source) => new Map([...pickItems(source, 'cart:'), ...before]),
    ),
  },
  {
    ...some,
    name: 'restore --keys --overwrite',
    weight: 1.5,
    play: playRestore(
      (cast) => restoreLatest(cast, "--keys 'cart:*' --overwrite "),
      (before, source) => new Map([...before, ...pickItems(source, 'cart:')]),
    ),
  },
  intoDatabase(0),
  intoDatabase(2),
  {
    name: 'restore --dir',
    jobs: [],
    on: ['server'],
    events: ['kill'],
    hasUndo: true,
    isOffline: true,
    play: playRestore(
      (cast) => `rediscue backup restore latest --dir ${dataFolderOf(cast)} --config ${cast.group.first.configFile}`,
      (_, source) => source,
    ),
  },
  {
    ...whole,
    name: 'restore dump.rdb',
    on: withoutCluster,
    async play(cast) {
      const { group, shell } = cast;
      await group.send(group.first, 'SAVE');
      cpSync(join(dataFolderOf(cast), 'dump.rdb'), join(shell.folder, 'dump.rdb'));
      const source = await group.read();
      await changeData(group);
      await playChange(cast, {
        command: `rediscue backup restore dump.rdb --to '${group.url}'`,
        resultOf: () => source,
      });
    },
  },
  {
    ...whole,
    name: 'restore FOLDER --before-command',
    on: withoutCluster,
    config: { appendonly: 'yes', appendfsync: 'no' },
    async play(cast) {
      const { group } = cast;
      const source = await group.read();
      await group.write([['flushall'], ...commandsFor(500, (id) => ['set', `invoice:${id}`, 'after'])]);
      // A copy, because the restore's own FLUSHALL would become the last one.
      cpSync(dataFolderOf(cast), join(cast.shell.folder, 'files'), { recursive: true });
      const command = `rediscue backup restore ./files --before-command FLUSHALL --to '${group.url}'`;
      await playChange(cast, { command, resultOf: () => source });
    },
  },
  {
    ...doubtful,
    name: 'restore FOLDER (its snapshot is newer than its append-only file)',
    on: ['server'],
    config: { appendonly: 'yes' },
    async play(cast) {
      const { group, shell } = cast;
      await group.send(group.first, 'CONFIG', 'SET', 'appendonly', 'no');
      await changeData(group);
      await group.send(group.first, 'SAVE');
      const [source, files] = [await group.read(), join(shell.folder, 'files')];
      cpSync(dataFolderOf(cast), files, { recursive: true });
      const lastMonth = new Date(Date.now() - 30 * 86_400_000);
      for (const file of globSync(`${files}/appendonlydir/*`)) utimesSync(file, lastMonth, lastMonth);
      await group.write([['flushall'], ['set', 'invoice:new', 'after']]);
      const command = `rediscue backup restore ./files --to '${group.url}'`;
      await playChange(cast, { command, wanted: 'dump.rdb', resultOf: () => source });
    },
  },
  {
    ...doubtful,
    name: 'restore --to (the newest backup is of the emptied server)',
    async play(cast) {
      const { source, id } = await backUp(cast);
      await cast.group.write([['flushall']]);
      // IDs count in seconds.
      await sleep(1000);
      await backUp(cast);
      await cast.group.write(commandsFor(50, (each) => ['set', `invoice:${each}`, 'after']));
      await playChange(cast, { command: restoreLatest(cast), wanted: id.slice(-6), resultOf: () => source });
    },
  },
  {
    ...doubtful,
    name: 'restore --to (too little memory)',
    on: ['server'],
    config: { 'maxmemory-policy': 'volatile-lru' },
    async play(cast) {
      const { group } = cast;
      const long = (id: number) => valueFor(String(id)).repeat(16);
      await group.write(commandsFor(3000, (id) => ['set', `token:${id}`, long(id), 'EX', '540']));
      const { source } = await backUp(cast);
      await group.write(commandsFor(3000, (id) => ['del', `token:${id}`]));
      const used = Number((await group.on(group.first, infoOf)).used_memory);
      await group.send(group.first, 'CONFIG', 'SET', 'maxmemory', String(used + 1_500_000));
      await playChange(cast, { command: restoreLatest(cast), resultOf: () => source });
    },
  },
];
