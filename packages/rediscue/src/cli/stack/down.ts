import { hasConsent } from '../../common/consent.ts';
import { jsonText } from '../../common/json-text.ts';
import { plural } from '../../common/plural.ts';
import { forgetStack } from '../../run/forget.ts';
import { again } from '../../stack/again.ts';
import { takeDown } from '../../stack/await.ts';
import { stackCommandErrors } from '../../stack/commands/errors.ts';
import { deleteStack } from '../../stack/delete.ts';
import { lastKeyCount } from '../../stack/held/held-data.ts';
import { layout } from '../../stack/layout.ts';
import { type OpenedStack, openStack } from '../../stack/open-stack.ts';
import { findMembers } from '../../stack/processes/members.ts';
import { forgetDrills, stackName } from '../../verify/drills/history.ts';
import type { Call, Outcome, World } from '../command.ts';
import { sentences } from '../sentences.ts';
import type { downOptions } from './options.ts';

export async function runDown({ options }: Call<typeof downOptions>, world: World): Promise<Outcome> {
  const opened = openStack(options.dir, world);
  const before = [...findMembers(layout(opened.folder), opened.stack).keys()];
  const deletes = options['delete-data'];
  const end = (outcome: 'planned' | 'declined' | 'stopped' | 'deleted', text: string): Outcome => ({
    status: 0,
    stdout: options.json
      ? jsonText({
          schema: 1,
          outcome,
          folder: opened.folder,
          stopped: outcome === 'stopped' || outcome === 'deleted' ? before : [],
        })
      : `${sentences(text, world.stdout)}\n`,
  });
  const keys = deletes ? lastKeyCount(layout(opened.folder)) : null;
  const count = keys === null ? '' : ` (${plural(keys, 'key')} when last counted)`;
  const wouldStop = before.length === 0 ? 'Nothing is running.' : `This would stop ${before.join(', ')}.`;
  if (options['dry-run'])
    return end(
      'planned',
      `${wouldStop}${
        deletes ? ` It would also delete all data${count}, settings and passwords in ${opened.shown}.` : ''
      }`,
    );
  const question =
    `This stops Redis, and deletes all its data${count}, settings and passwords in ${opened.shown}. This can't be ` +
    'undone.\n\nDelete everything?';
  const refusal = stackCommandErrors.noConsent({ what: 'deleting the data' });
  if (deletes && !(await hasConsent(question, options, refusal, world))) return end('declined', 'Nothing was changed.');
  await stop(opened, world);
  const stopped = before.length === 0 ? 'Redis was already stopped' : `Stopped ${before.join(', ')}`;
  if (!deletes)
    return end(
      'stopped',
      `${stopped}. Your data is safe in ${opened.shown}. Start again with \`${again('up', opened.shown)}\`.`,
    );
  forgetStack(world.folder, opened.folder);
  forgetDrills(world.folder, stackName(opened.shown));
  await deleteStack(opened.folder, opened.stack);
  return end('deleted', `${stopped}. All its data in ${opened.shown} was deleted.`);
}

async function stop({ folder, stack }: OpenedStack, world: World): Promise<void> {
  let left: readonly string[] = [];
  using _ = world.progress(() => `stopping ${left.join(', ')}`);
  try {
    const onStatus = (now: readonly string[]) => {
      left = now;
    };
    const remaining = await takeDown(folder, stack, { signal: world.signal, onStatus });
    if (remaining.length > 0) throw stackCommandErrors.notDown({ left: remaining });
  } catch (error) {
    throw world.signal.aborted ? stackCommandErrors.interruptedDown({}, { cause: error }) : error;
  }
}
