import { placeText } from '../../declared/places.ts';
import type { ProjectView, TargetView } from '../../define.ts';
import { fix } from '../../fixes/index.ts';
import { type AppFinding, about, attemptsOf } from './attempts.ts';

/** Laravel publishes under a prefix, and a subscriber waits on the name that the code shows. */
export function prefixedChannels(project: ProjectView): AppFinding[] {
  const publishers = attemptsOf(project).filter(({ connection }) => connection.commands?.includes('PUBLISH'));
  return publishers.flatMap((attempt) =>
    project.objects('prefixed-channel').flatMap(({ name, place, data: { prefix, prefixAt } }): AppFinding | [] => {
      const { target } = attempt;
      const sent = prefix + name;
      if (!target || !subscribersOf(name, target) || subscribersOf(sent, target) !== 0) return [];
      return {
        ...about(attempt),
        code: 'app/channel-prefixed',
        which: [name],
        explainsNothing: true,
        evidence: ['observed', 'channels'],
        summary:
          `Your app sent PUBLISH, and \`${name}\` has a subscriber. But Laravel adds a prefix, so ` +
          `${placeText(place)} probably publishes to \`${sent}\`, which has none.`,
        where: [place, prefixAt],
        remedies: fix(`Subscribe to \`${sent}\`. Don't remove the prefix: your keys have it too`),
      };
    }),
  );
}

/** Each server counts only its own subscribers. Undefined if one didn't say, or if a pattern may match the channel. */
function subscribersOf(channel: string, { endpoints }: TargetView): number | undefined {
  let sum = 0;
  for (const at of endpoints.filter((each) => each.get('sentinel') === undefined)) {
    const answer = at.value('channels');
    const count = answer?.subscribers.find((each) => each.channel === channel)?.count;
    if (count === undefined || answer?.patterns !== 0) return undefined;
    sum += count;
  }
  return sum;
}
