import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, type World } from '../../../../../testbed/index.ts';
import { BareStack } from './bare.ts';

/** A running stack with its proxy, and the ways in which a project names it. */
export async function proxiedStack(world: World) {
  const stack = await (await BareStack.render(world, { deploy: { memory: '128mb', proxy: true } })).start();
  const proxy = await stack.proxy();
  await eventually('it takes writes', () => proxy.ask('app', 'SET ready yes') === 'OK');
  const url = (user: string, address = proxy.address) => `redis://${user}:${stack.password(user)}@${address}`;
  const sentinels = stack.sentinels.map(({ address }) => address).join(',');
  /** A project as the rendered agent has it. */
  const agentProject = (proxyAddress = proxy.address): string => {
    const folder = join(world.folder, `agent-${proxyAddress.split(':')[1]}`);
    mkdirSync(folder);
    writeFileSync(join(folder, 'rediscue.yaml'), 'targets: { stack: { urlEnv: REDISCUE_STACK_URL } }\n');
    const stackUrl = `sentinel://admin:${stack.password('admin')}@${sentinels}/primary`;
    writeFileSync(join(folder, '.env'), `REDISCUE_STACK_URL=${stackUrl}\nREDISCUE_STACK_PROXY=${proxyAddress}\n`);
    return folder;
  };
  return { stack, proxy, url, agentProject };
}
