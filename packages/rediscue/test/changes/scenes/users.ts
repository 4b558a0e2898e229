import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Props, Scene } from '../scene.ts';

const reports = { appendonly: 'yes', user: 'reports on >reports-password ~* &* +@all' };
/** The app reads its password again when it connects. */
const restartable = { 'rediscue.yaml': "app:\n  restart: 'true'\n" };

async function addOldPassword({ stage }: Props): Promise<void> {
  await stage.send(stage.servers, 'ACL', 'SETUSER', 'default', `>${stage.world.secret()}`);
  await stage.send(stage.servers, 'CONFIG', 'REWRITE');
}

/** Changes of rights and passwords. */
export const userScenes: readonly Scene[] = [
  { command: 'acl apply reports -@hash --observe 0s', config: reports, isRepeatable: true },
  { command: 'run deny-command KEYS --set user=reports', config: reports },
  { command: 'acl rotate --reconnect', files: restartable, isRepeatable: true },
  { command: 'drill rotation --reconnect', files: restartable, undo: null },
  { command: 'run rotate-passwords' },
  { command: 'run remove-old-passwords', prepare: addOldPassword },
  { command: 'run set-app-password', hasNoPassword: true },
  {
    command: 'run remove-app-password',
    leavesNoTrace: true,
    hasNoPassword: true,
    prepare: async ({ stage }) => {
      const url = stage.url.replace('://', `://:${stage.world.secret()}@`);
      writeFileSync(join(stage.folder, '.env'), `REDIS_URL=${url}\n`);
    },
  },
  { command: 'run contain-breach', config: reports },
];
