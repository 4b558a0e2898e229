import type { Props, Scene } from '../scene.ts';

const backUp = ({ rediscue }: Props) => rediscue('backup create');

/** The accident that a restore is for. */
async function backUpAndLoseCarts(props: Props): Promise<void> {
  await backUp(props);
  const { stage } = props;
  for (const primary of await stage.primaries())
    await stage.on(primary, async (redis) => {
      const keys = await redis.keys('cart:*');
      await redis.pipeline(keys.map((key) => ['del', key])).exec();
    });
}

const loaded = Array.from({ length: 6000 }, (_, id) => `SET product:${id} new\n`).join('');

/** Changes that delete, replace or add keys. */
export const keyScenes: readonly Scene[] = [
  { command: 'run delete-keys cart:*', isBulk: true },
  { command: 'keys delete cart:*', isBulk: true },
  { command: 'run shorten-expiry cart:*', isBulk: true },
  { command: 'keys expire session:* --in 1h' },
  {
    command: 'run trim-stream events',
    prepare: ({ stage }) => stage.sendAsApp('XGROUP', 'CREATE', 'events', 'mail', '$'),
  },
  {
    command: 'keys load products.txt',
    files: { 'products.txt': loaded },
    asked: 'Load product:*',
    isBulk: true,
    isRepeatable: true,
    undo: null,
  },
  { command: 'backup restore latest --keys cart:* --to URL', prepare: backUpAndLoseCarts, isBulk: true },
  { command: 'backup restore latest --keys cart:* --overwrite --to URL', prepare: backUp, isBulk: true },
  { command: 'backup restore latest --to URL', prepare: backUp, isBulk: true },
  { command: 'run restore-backup', prepare: backUp },
];
