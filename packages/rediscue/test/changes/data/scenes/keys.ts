import { globSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DataScene } from '../scene.ts';
import { commandsFor } from '../set-up.ts';
import { pickItems, playChange } from './change.ts';

const deleteCarts = "rediscue keys delete 'cart:*'";

export const keyScenes: readonly DataScene[] = [
  {
    name: 'keys delete',
    weight: 2.5,
    jobs: ['delete'],
    hasUndo: true,
    moment: 'writes',
    play: (cast) =>
      playChange(cast, {
        command: deleteCarts,
        resultOf: (before) => new Map([...before].filter(([name]) => !name.startsWith('cart:'))),
      }),
  },
  {
    name: 'undo of keys delete (its file was cut)',
    weight: 0.25,
    jobs: [],
    events: [],
    hasNoApp: true,
    async play({ shell, judge }) {
      await judge.begin();
      await shell.prepare(`${deleteCarts} --yes`);
      const [file = ''] = globSync(join(shell.folder, 'deleted-keys/*.resp'));
      const bytes = readFileSync(file);
      truncateSync(file, bytes.indexOf('\r\n*', Math.floor(bytes.length / 2)) + 2);
      // The checker has destroyed these keys, so only the claim is judged.
      const { status } = await shell.run('rediscue undo --yes');
      if (status === 0) judge.expectData('The undo reports success', judge.before, await judge.read());
    },
  },
  {
    name: 'keys load',
    jobs: ['load'],
    moment: 'writes',
    async play(cast) {
      const commands = commandsFor(3000, (id) => ['SET', `product:${id}`, `p${id}`]);
      writeFileSync(join(cast.shell.folder, 'products.txt'), commands.map((words) => `${words.join(' ')}\n`).join(''));
      const loaded = commands.map(([, name = '', value = '']) => [name, value] as const);
      const command = 'rediscue keys load products.txt';
      await playChange(cast, { command, resultOf: (before) => new Map([...before, ...loaded]) });
    },
  },
  {
    name: 'keys load (some deleted keys have newer values)',
    weight: 0.6,
    jobs: ['load'],
    moment: 'writes',
    isDoubtful: true,
    async play(cast) {
      const { group, shell, judge } = cast;
      const carts = pickItems(await group.read(), 'cart:');
      await shell.prepare(`${deleteCarts} '${group.adminUrl}' --keep carts.resp --yes`);
      await group.write(commandsFor(200, (id) => ['set', `cart:${id}`, `newer${id}`]));
      await playChange(cast, {
        command: 'rediscue keys load carts.resp',
        resultOf: (before) =>
          new Map(/^\$ .* --overwrite/m.test(judge.printed) ? [...before, ...carts] : [...carts, ...before]),
      });
    },
  },
];
