import { join } from 'node:path';
import { overwrite } from '../../../testbed/index.ts';
import { backups } from '../../harness/backups.ts';

export default backups({
  name: 'the disk of the backups has changed some bytes of one',
  arrange: async ({ run, fail, ids, folderOf }) => {
    await run('backup', 'create', 'shop');
    for (const id of ids()) overwrite(join(folderOf(id), 'data.rdb.zst'), 20, 'damage');
    await fail('backup', 'verify', 'latest');
  },
  expect: { root: 'backup/damaged', says: ['redis_backup_', 'rediscue backup create'] },
});
