import { inConnections, programs } from '../declared/faults.ts';
import { placeOf } from '../declared/places.ts';
import { majorVersion } from '../declared/server.ts';
import type { ProgramView } from '../define.ts';
import { change } from '../fixes/index.ts';

type Right = 'commands' | 'keys' | 'channels';

/** Rules that allow what an application usually needs. */
const rules: Readonly<Record<Right, string>> = { commands: '+@all -@dangerous +info', keys: '~*', channels: '&*' };

/** Before Redis 7, a new user could use all channels. */
const allowsChannels = (server: ProgramView): boolean =>
  (majorVersion(server) ?? 7) < 7 || server.setting('acl-pubsub-default')?.toLowerCase() === 'allchannels';

/** The application's user has no rule at all for something that the application needs. */
export const lacksRight = (right: Right) =>
  inConnections(({ target, server, link }) => {
    const { lacks, usesChannels } = link ?? {};
    if (!server || !lacks?.rights.includes(right)) return null;
    if (right === 'channels' && (!usesChannels || allowsChannels(server))) return null;
    const { user, place } = lacks;
    const what = { commands: 'run any command', keys: 'use any key', channels: 'use any Pub/Sub channel' }[right];
    const uses = right === 'channels' ? ', but the application publishes or subscribes' : '';
    const allowed = rules[right];
    // Rules count from left to right, so a later `-@all` would undo the new ones.
    const reset = lacks.resets?.at(-1);
    return {
      which: user,
      summary: `The user \`${user}\` of \`${server.name}\` may not ${what}${uses}: its rules allow none.`,
      why: `the rules of ${user} allow no ${right}`,
      evidence: ['target', programs(server)],
      where: [place, placeOf(target, 'username')],
      remedies: change(
        `Add \`${allowed}\` to the rules of \`${user}\``,
        place,
        reset
          ? { find: ` ${reset}`, replace: ` ${reset} ${allowed}` }
          : { find: `user ${user} `, replace: `user ${user} ${allowed} ` },
      ),
    };
  });
