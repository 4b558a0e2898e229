import { quoted } from '../../../common/quoted.ts';
import { redisCli } from '../../by-hand.ts';
import type { KeysCopy } from '../../records.ts';

/** Ends a sentence. A replica refuses a restore, and has its primary's values under the same names. */
export const backToPrimary = ({ server, restore }: Pick<KeysCopy, 'server' | 'restore'>): string =>
  'remove `replicaof` from its compose file or redis.conf. Then run this, with any password in REDISCLI_AUTH: ' +
  [
    redisCli(server, 'REPLICAOF', 'NO', 'ONE'),
    `${restore} --overwrite`,
    `rediscue run recreate-container --set ${quoted(`server=${server}`)}`,
  ].join(' && ');
