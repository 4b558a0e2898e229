import type { ReachedServer } from '../interface.ts';

export const unreached: ReachedServer = {
  connection: null,
  adminConnection: null,
  speaks: 'nothing',
  remoteAddress: '127.0.0.1',
  localAddress: null,
};
