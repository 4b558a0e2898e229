import { answer, defineServerProbe } from './question.ts';

const maxChannels = 100;

/** The subscribers of channels that a watched app publishes to. The names of other channels are never read. */
export const channels = defineServerProbe({
  id: 'channels',
  since: null,
  permission: '+pubsub|numsub +pubsub|numpat',
  cost: `O(channels asked for): at most ${maxChannels}`,
  isFor: ({ context }) => (context.options.channels ?? []).length > 0,
  commands: ({ context }) => [
    ['PUBSUB', 'NUMSUB', ...(context.options.channels ?? []).slice(0, maxChannels)],
    ['PUBSUB', 'NUMPAT'],
  ],
  read: ([counts, patterns], { context }) =>
    answer(counts, (reply) => {
      if (!Array.isArray(reply) || typeof patterns !== 'number') return undefined;
      // The reply has each name, and then its count.
      const subscribers = (context.options.channels ?? []).flatMap((channel, index) => {
        const count = reply[2 * index + 1];
        return typeof count === 'number' ? { channel, count } : [];
      });
      return { subscribers, patterns };
    }),
});
