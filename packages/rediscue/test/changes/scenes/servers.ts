import { appendFileSync, readdirSync, statSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, overwrite } from '../../../../../testbed/index.ts';
import { infoOf } from '../connect.ts';
import { dataFolderOf, ManagedServer } from '../runners/installed.ts';
import type { Props, Scene } from '../scene.ts';

const dataFile = ({ stage }: Props, name: string): string => join(dataFolderOf(stage.first), name);

/** The server is down, and doesn't start again. */
const damagedBy = (damage: (props: Props) => void): Partial<Scene> => ({
  on: ['server'],
  needsServerFiles: true,
  isPerServer: true,
  outage: async (props) => {
    await props.stage.stop(props.stage.first, 'SIGTERM');
    damage(props);
    await props.stage.failToStart(props.stage.first);
  },
});

function damageLog(props: Props): void {
  const folder = dataFile(props, 'appendonlydir');
  const file = join(folder, readdirSync(folder).find((name) => name.endsWith('.incr.aof')) ?? '');
  overwrite(file, Math.floor(statSync(file).size * 0.9), '~'.repeat(60));
}

function cutSnapshot(props: Props): void {
  const file = dataFile(props, 'dump.rdb');
  truncateSync(file, Math.floor(statSync(file).size * 0.8));
}

async function ignoreSnapshot({ stage }: Props): Promise<void> {
  await stage.stop(stage.first, 'SIGTERM');
  appendFileSync(stage.first.configFile, 'appendonly yes\n');
  await stage.startAgain(stage.first);
  // Until then, a replica has the old keys.
  await stage.untilLinked();
}

async function freeze({ stage }: Props): Promise<void> {
  if (stage.first instanceof ManagedServer) stage.first.freeze();
  else process.kill(Number((await stage.on(stage.first, infoOf)).process_id), 'SIGSTOP');
}

async function blockWithScript({ stage }: Props): Promise<void> {
  void stage.send([stage.first], 'EVAL', 'while true do end', '0').catch(() => 'it was killed');
  await eventually('the script blocks', () =>
    stage.send([stage.first], 'PING').then(
      () => false,
      (error) => /BUSY/.test(String(error)),
    ),
  );
}

async function leaveTemporaryFile(props: Props): Promise<void> {
  const file = dataFile(props, 'temp-4000000.rdb');
  writeFileSync(file, Buffer.alloc(1024 ** 2));
  const yesterday = new Date(Date.now() - 86_400_000);
  utimesSync(file, yesterday, yesterday);
}

const switchable = { 'rediscue.yaml': 'app:\n  disableRedis:\n    run: touch off\n    undo: rm -f off\n' };
const one = ['server'] as const;

/** First aid for a server: its process, files and clients. */
export const serverScenes: readonly Scene[] = [
  { command: 'run restart-redis', on: one, isPerServer: true },
  { command: 'run restart-redis', situation: 'no persistence', on: one, config: {}, isPerServer: true },
  { command: 'run restart-redis --set server=FIRST', isPerServer: true, on: ['pair', 'sentinel', 'cluster'] },
  { command: 'run continue-process', on: one, outage: freeze, undo: null },
  {
    command: 'run kill-script',
    on: one,
    config: { appendonly: 'yes', 'busy-reply-threshold': '100' },
    outage: blockWithScript,
    undo: null,
  },
  { command: 'run repair-log --set accept-data-loss=yes', config: { appendonly: 'yes' }, ...damagedBy(damageLog) },
  { command: 'run repair-snapshot --set accept-data-loss=yes', config: { save: '3600 1' }, ...damagedBy(cutSnapshot) },
  {
    command: 'run repair-snapshot',
    situation: 'ignored',
    on: one,
    config: { save: '3600 1' },
    prepare: ignoreSnapshot,
    isBulk: true,
  },
  { command: 'run free-disk-space', on: one, prepare: leaveTemporaryFile },
  { command: 'run kill-clients name:shop', undo: null },
  {
    command: 'run flush-scripts',
    prepare: ({ stage }) => stage.send(stage.servers, 'SCRIPT', 'LOAD', 'return 1'),
    undo: null,
  },
  { command: 'run forensic-copy', undo: null },
  { command: 'run collect-logs', on: one, undo: null },
  { command: 'run disable-redis', on: one, files: switchable },
  { command: 'run enable-redis', on: one, files: { ...switchable, off: '' } },
];
