import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { can, World } from '../../../../testbed/index.ts';
import { proxiedStack } from '../stack/render/proxied.ts';
import { AgentOfTest, askUntil } from './agent.ts';

interface Listed {
  incidents: { headline: string; wake: string; resolved: string | null }[];
}

test.skipIf(!can('haproxy')).each(["the proxy's URL", 'the settings of a rendered agent'])(
  'with %s, a failover is one message, and a dead proxy is a page',
  async (way) => {
    await using world = new World();
    const { stack, proxy, url, agentProject } = await proxiedStack(world);
    const folder = way.includes('URL') ? join(world.folder, 'app') : agentProject();
    if (way.includes('URL')) {
      mkdirSync(folder);
      writeFileSync(join(folder, '.env'), `REDIS_URL=${url('app')}\n`);
    }
    const agent = await AgentOfTest.start(world, folder);
    const messages = async () => {
      const { incidents } = (await agent.get<Listed>('incidents')).document;
      return incidents.filter(({ wake }) => wake !== 'log');
    };
    const about = async (text: string) => (await messages()).find(({ headline }) => headline.includes(text));
    await askUntil('it probes the servers, the Sentinels and the proxy', async () => {
      const metrics = await (await fetch(new URL('/metrics', agent.loginUrl))).text();
      return metrics.includes('group="proxy ') && metrics.match(/^redis_up\{.* 1$/gm)?.length === 7;
    });
    const [primary] = stack.primaries();
    process.kill(Number(/^process_id:(\d+)/m.exec(proxy.ask('app', 'INFO server'))?.[1]), 'SIGKILL');
    await askUntil('it reports the failover', () => about(`The primary ${primary?.address} died`));
    await proxy.stop();
    await askUntil('it reports the proxy', () => about(`The proxy ${proxy.address} is down`));
    await proxy.start();
    await askUntil('the proxy is back', async () => (await about('The proxy'))?.resolved);
    expect(await messages()).toMatchObject([{ wake: 'page' }, {}]);
    expect((await about('The primary'))?.resolved).toBeNull();
  },
);
