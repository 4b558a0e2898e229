import { readFileSync, writeFileSync } from 'node:fs';
import { eventually, type Server, startSentinels } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

async function restartWith(sentinels: readonly Server[], line: string): Promise<void> {
  const infos = await Promise.all(sentinels.map((each) => each.call('INFO', 'server')));
  for (const each of sentinels) await each.stop('SIGKILL');
  for (const info of infos) {
    const file = /config_file:(\S+)/.exec(String(info))?.[1] ?? '';
    writeFileSync(
      file,
      `${readFileSync(file, 'utf8').replace(/^sentinel (myid|known-sentinel) .*$/gm, '')}\n${line}\n`,
    );
  }
  for (const each of sentinels) await each.start();
}

export default scenario({
  name: 'three Sentinels were started from copies of one file, with its ID',
  arrange: async (world) => {
    const group = await startSentinels(world);
    await restartWith(group.sentinels, `sentinel myid ${'a'.repeat(40)}`);
    return {
      targets: [group.target()],
      expect: { root: 'sentinel/quorum-unreachable', says: ['the same ID'] },
      byHand: 'a person edits the files of the stopped Sentinels',
      heal: async () => {
        await restartWith(group.sentinels.slice(1), '');
        for (const each of group.sentinels)
          await eventually('a quorum', async () =>
            /OK 3/.test(String(await each.call('SENTINEL', 'CKQUORUM', 'mymaster'))),
          );
      },
    };
  },
});
