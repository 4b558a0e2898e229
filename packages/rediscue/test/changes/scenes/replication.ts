import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, type Server } from '../../../../../testbed/index.ts';
import { dataFolderOf } from '../runners/installed.ts';
import type { Props, Scene } from '../scene.ts';
import { hostOf } from '../stage-options.ts';

async function untilRefused({ stage }: Props): Promise<void> {
  await eventually(
    'the replica is refused twice',
    async () => /count,([2-9]|\d\d)/.test(String(await stage.send(await stage.primaries(), 'ACL', 'LOG'))),
    { withinMs: stage.patienceMs },
  );
}

async function lockReplicaOut(props: Props): Promise<void> {
  const { stage } = props;
  const replica = stage.servers.at(-1) as Server;
  const wrong = stage.world.secret();
  await stage.send([replica], 'CONFIG', 'SET', 'masterauth', wrong);
  // With the image's module in its file, it wouldn't start again.
  if (hostOf(stage.options.runner) !== 'docker') await stage.send([replica], 'CONFIG', 'REWRITE');
  else if (!stage.options.setup?.hasNoFile) appendFileSync(replica.configFile, `masterauth ${wrong}\n`);
  await stage.send([replica], 'CLIENT', 'KILL', 'TYPE', 'master');
  await untilRefused(props);
}

/** The primary comes back empty, and the app goes on writing to it. */
async function leaveOnlyCopy(props: Props): Promise<void> {
  const { stage } = props;
  await lockReplicaOut(props);
  await stage.stop(stage.first, 'SIGKILL');
  for (const name of ['dump.rdb', 'appendonlydir'])
    rmSync(join(dataFolderOf(stage.first), name), { recursive: true, force: true });
  await stage.startAgain(stage.first);
  await untilRefused(props);
}

const primaryIsDown: Partial<Scene> = {
  outage: async ({ stage }) => {
    await stage.untilCopied();
    await stage.stop(stage.first, 'SIGKILL');
  },
  afterwards: ({ stage }) => stage.startAgain(stage.first),
  needsServerFiles: true,
  undo: null,
};
/** A primary doesn't list a replica that can't log in. */
const ofReplica = 'run set-replica-password --target REPLICA';
const onlyCopy = { on: ['pair'], prepare: leaveOnlyCopy, isPerServer: true } as const;

/** Changes of who copies whom. */
export const replicationScenes: readonly Scene[] = [
  { command: 'run promote-replica', on: ['pair', 'sentinel'] },
  { command: 'run promote-replica --set to=LAST', on: ['cluster'] },
  { command: 'failover LAST --target URL', on: ['pair', 'cluster'] },
  { command: 'failover --target URL', on: ['sentinel'] },
  { command: 'run promote-replica', situation: 'primary is down', on: ['sentinel', 'cluster'], ...primaryIsDown },
  { command: 'run promote-replica --target REPLICA', situation: 'primary is down', on: ['pair'], ...primaryIsDown },
  { command: 'drill failover --target URL', on: ['sentinel', 'cluster'], undo: null },
  { command: 'run set-replica-password', on: ['sentinel', 'cluster'], prepare: lockReplicaOut, isPerServer: true },
  { command: ofReplica, on: ['pair'], prepare: lockReplicaOut, isPerServer: true },
  { command: ofReplica, situation: 'only copy', ...onlyCopy, exits: [0, 3] },
  { command: `${ofReplica} --set accept-data-loss=yes`, situation: 'only copy', ...onlyCopy },
  { command: 'run rotate-passwords', situation: 'only copy', ...onlyCopy, exits: [0, 3] },
];
