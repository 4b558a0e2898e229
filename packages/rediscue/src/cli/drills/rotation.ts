import { dayMs } from '../../common/duration.ts';
import { durationOf } from '../../common/duration-option.ts';
import { planRun } from '../../run/commands/begin.ts';
import { refuseUnfinished } from '../../run/commands/prepare.ts';
import { meantBy, survey, targetFor } from '../../run/commands/survey.ts';
import { mayChange } from '../../run/consent.ts';
import { rotatePasswords } from '../../run/library/rotate-passwords.ts';
import { restartCommand } from '../../run/library/steps/passwords.ts';
import type { Plan } from '../../run/runbook.ts';
import { drillErrors } from '../../verify/drills/errors.ts';
import { drillUser } from '../../verify/drills/rotation/drill-user.ts';
import type { Call, Outcome, World } from '../command.ts';
import type { rotationOptions } from '../commands/drill/options.ts';
import { planText } from '../run/plan-text.ts';
import { answer, nameOf } from './planned-failover.ts';
import { limitsOf, recorded } from './record.ts';
import { rotateMeasured } from './rotate-measured.ts';
import { rotationResult } from './rotation-text.ts';

const mostMs = 7 * dayMs;

/** Changes the app's password, or that of a user of its own if nobody could give the app the new one. */
export async function runRotationDrill({ options }: Call<typeof rotationOptions>, world: World): Promise<Outcome> {
  const { wait, reconnect, json, 'refused-within': within } = options;
  durationOf('--wait', wait, 0, mostMs);
  const limitMs = within === undefined ? Number.POSITIVE_INFINITY : durationOf('--refused-within', within, 1, mostMs);
  if (!options['dry-run']) refuseUnfinished(world.folder);
  const { named, reported } = meantBy(options.target);
  const surroundings = await survey(named, world);
  const target = targetFor(rotatePasswords, surroundings, reported);
  const planFor = (given: Record<string, string>) => planRun(rotatePasswords, surroundings, given, world, reported);
  const ofApp = await planFor({ wait, ...(reconnect && { reconnect: 'yes' }) });
  const { servers, users, needsClient } = withdrawalIn(ofApp.plan);
  const isOwnUser = needsClient || (!reconnect && (await restartCommand(world.folder)) === null);
  const user = isOwnUser ? drillUser : (users[0] ?? 'default');
  const text = isOwnUser ? ownUserText(servers, needsClient) : planText(ofApp.plan, world.stderr);
  if (options['dry-run'])
    return answer(json, { outcome: 'planned', user, isOwnUser }, `${text}\nNothing was changed.\n`);
  if (!(await mayChange(text, target, options, drillErrors.noConsent({}), world)))
    return answer(json, { outcome: 'declined' }, 'Nothing was changed.\n');
  const name = nameOf(target);
  const limits = limitsOf({ 'refused-within': within });
  return recorded({ drill: 'rotation', target: name, limits }, world, async () => {
    using _ = world.progress(() => `Changing the password of ${user} while a client writes`);
    const plan = async () => (isOwnUser ? planFor({ users: user, wait, reconnect: 'yes' }) : ofApp);
    const measured = await rotateMeasured({ target, named, servers, user, isOwnUser, plan }, world);
    return rotationResult({ ...measured, target: name }, limitMs, json, world);
  });
}

/** What the last step of a rotation is given. */
interface Withdrawal {
  servers: string[];
  users: string[];
  /** No file of the project gives the new password to the app. */
  needsClient: boolean;
}

function withdrawalIn({ operations }: Plan): Withdrawal {
  const found = operations.find(({ kind }) => kind === 'withdraw-passwords');
  if (found === undefined) throw new Error('a rotation without its last step');
  return found.input as unknown as Withdrawal;
}

const ownUserText = (servers: readonly string[], needsClient: boolean): string =>
  `The user ${drillUser} will be created on ${servers.join(' and ')}, get a new password while a test client writes, ` +
  `and be deleted.\nYour app's password stays as it is: ${
    needsClient ? 'no file of this project has it.' : 'nothing says how your app gets a new one. See `app.restart`.'
  }`;
