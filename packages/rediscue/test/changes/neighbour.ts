import { eventually } from '../../../../testbed/index.ts';
import { dataDifferences, serverDifferences, summaryOf } from './differences.ts';
import { itemsOf } from './items.ts';
import { stateOf } from './observe.ts';
import type { Outcome } from './outcome.ts';
import { ComposeServer } from './runners/compose.ts';
import type { Stage } from './stage.ts';

/**
 * Starts another app's server, which reads the same files as the first one, if the set-up has one. Returns the check
 * that it has the same keys, settings and users after its next start. No warning excuses a difference.
 */
export async function startNeighbour(stage: Stage, outcome: Outcome): Promise<(() => Promise<void>) | null> {
  if (!stage.options.setup?.hasNeighbour || !(stage.first instanceof ComposeServer)) return null;
  const server = await stage.first.addNeighbour();
  stage.started.commands?.push(`docker compose up -d ${server.name}  # reads the files of ${stage.first.name}`);
  await stage.startAgain(server);
  await stage.send([server], 'EVAL', "for id = 1, 100 do redis.call('SET', 'ticket:' .. id, id) end", '0');
  await stage.send([server], 'SAVE');
  const read = () =>
    stage.on(server, async (redis) => ({
      state: await stateOf(redis, server.port, stage.configCommand),
      items: await itemsOf(redis),
    }));
  const before = await read();
  return async () => {
    await server.stop();
    server.up();
    const after = await eventually('the neighbour can be read', read, { withinMs: stage.patienceMs });
    const settings = serverDifferences([before.state], [after.state]);
    for (const line of summaryOf([...dataDifferences(before.items, after.items), ...settings]))
      outcome.fail('harm', `Another server that reads the same files has changed: ${line}`);
    outcome.events.push('neighbour compared');
  };
}
