import { CheckFailed, CheckLeftOut } from '../../../redis/checks/check.ts';
import { parseInfo } from '../../../redis/index.ts';
import { layout } from '../../layout.ts';
import { isProxyListening } from '../../processes/members.ts';
import type { StackCheck } from '../trial.ts';

export const proxy: StackCheck = {
  name: 'proxy',
  what: 'The address in REDIS_URL leads to the primary',
  run: async (trial) => {
    const { proxy, host } = trial.stack;
    if (proxy === undefined) throw new CheckLeftOut('clients of a cluster find its primaries themselves');
    if (!isProxyListening(layout(trial.folder), trial.stack))
      throw new CheckFailed(`the proxy isn't listening on port ${proxy.port}`);
    const app = await trial.enter({ host, port: proxy.port }, 'app');
    const port = Number(parseInfo(await app.call('INFO', 'server'))?.get('tcp_port'));
    if (port !== trial.primary.port) throw new CheckFailed(`${app.server} leads to port ${port}`);
    return `${app.server} leads to port ${port}`;
  },
};
