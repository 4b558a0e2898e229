import { freePort } from '../../../testbed/index.ts';
import { backups } from '../../harness/backups.ts';

export default backups({
  name: 'the server has moved, and the schedule of the backups was not told',
  arrange: async ({ fail }) => fail('backup', 'create', `redis://127.0.0.1:${await freePort()}`),
  expect: { root: 'backup/failed', says: ['nothing listens there'], never: ['backup/none'] },
});
