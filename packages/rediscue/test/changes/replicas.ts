import { eventually, type Server } from '../../../../testbed/index.ts';
import { infoOf } from './connect.ts';
import { type Difference, dataDifferences } from './differences.ts';
import { type Items, itemsOf } from './items.ts';
import { isOfDrill } from './observe.ts';
import type { Stage } from './stage.ts';

/** How the replicas that have a link differ from their primaries, once they have had time. The app has to pause. */
export async function replicaDifferences(stage: Stage): Promise<Difference[]> {
  let last: Difference[] = [];
  const areEqual = async () => {
    last = (await Promise.all(stage.servers.map((server) => fromPrimary(stage, server)))).flat();
    return last.length === 0;
  };
  await eventually('the replicas can be read', areEqual, { withinMs: stage.patienceMs }).catch((error: unknown) => {
    if (last.length === 0) throw error;
  });
  return last;
}

async function fromPrimary(stage: Stage, server: Server): Promise<Difference[]> {
  const info = await stage.on(server, infoOf);
  const primary = stage.servers.find(({ port }) => port === Number(info.master_port));
  if (primary === undefined || info.master_link_status !== 'up') return [];
  return dataDifferences(await dataOf(stage, primary), await dataOf(stage, server));
}

const dataOf = (stage: Stage, server: Server): Promise<Items> =>
  stage.on(server, async (redis) => {
    if (stage.topology === 'cluster') await redis.readonly();
    return new Map([...(await itemsOf(redis))].filter((item) => !isOfDrill(item)));
  });
