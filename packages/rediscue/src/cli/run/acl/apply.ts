import connectionsOutliveChange from '../../../diagnose/causes/auth/connections-outlive-change.ts';
import { keyText } from '../../../diagnose/finding-key.ts';
import { meantBy, survey } from '../../../run/commands/survey.ts';
import { mayChange } from '../../../run/consent.ts';
import { runErrors } from '../../../run/errors.ts';
import { stepsFor } from '../../../run/users/change.ts';
import { changeDocument } from '../../../run/users/document.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { applyOptions } from '../../commands/acl/options.ts';
import { beginRun } from '../begin.ts';
import { confirmationTime } from '../confirm/confirmation-time.ts';
import { settleAll } from '../confirm/settle.ts';
import { printed } from '../document.ts';
import { refuseUnfinished } from '../run.ts';
import { hasRights, planned, textOf } from './plan.ts';
import { words } from './plan-text.ts';

/** Runs of this command are named `change-rights-1`. */
export const runbook = { name: 'change-rights' };
/** An application uses most of its commands in this time. */
const watchSeconds = 5;

export async function runAclApply(call: Call<typeof applyOptions>, world: World): Promise<Outcome> {
  const { options } = call;
  const title = `Change the rights of ${words(call.arguments)}`;
  const isPlanOnly = options['dry-run'];
  const confirmWithinMs = confirmationTime(options);
  // A change that was killed halfway is undone first: then the new one starts from a known state.
  await settleAll(world, { interrupted: !isPlanOnly });
  if (!isPlanOnly) refuseUnfinished(world.folder);
  // Before clients are watched: a diagnosis logs in as the application, too.
  const { causes } = isPlanOnly ? { causes: [] } : await survey(meantBy(options.target).named, world);
  const { change, target } = await planned(call, world);
  const { user } = change;
  const before = [
    ...causes.filter(({ isSerious }) => isSerious).map(({ key }) => key),
    // The plan says that they stay open.
    ...change.servers.map(({ server }) => keyText(connectionsOutliveChange.code, server, user)),
  ];
  const operations = stepsFor(change, { disconnect: options.disconnect, watchSeconds });
  const end = (outcome: Parameters<typeof changeDocument>[2], status: number, text: string): Outcome => {
    const document = changeDocument(change, target.fact.name, outcome);
    return { status, stdout: options.json ? printed(document) : text };
  };
  const plan = textOf(change, changeDocument(change, target.fact.name, 'planned'), world.stderr);
  // Who closes the connections of a user on purpose wants no login from it.
  const isWanted = (what: string) => options['break-clients'] || (options.disconnect && what === 'login');
  if (change.servers.some(({ effect }) => effect.losses.some(({ what }) => !isWanted(what))))
    return end('refused', 1, `${plan}\n  Do it all the same: --break-clients\n\nNothing was changed.\n`);
  if (operations.length === 0) return end('unneeded', 0, hasRights(user));
  if (isPlanOnly) return end('planned', 0, `${plan}\nNothing was changed.\n`);
  const refusal = runErrors.noConsent({ runbook: 'acl apply' });
  // Its warnings count without a question, too.
  if (options.yes && !options.json) world.print(`${plan}\n`);
  if (!(await mayChange(plan, target, options, refusal, world))) return end('declined', 0, 'Nothing was changed.\n');
  const run = { runbook, plan: { title, operations }, target, before, causes: [] };
  const by = { named: meantBy(options.target).named, by: 'person' } as const;
  return beginRun(run, by, { ...options, confirmWithinMs, before }, world);
}
