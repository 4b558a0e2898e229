import { clean } from '../../../common/text/layout.ts';
import { jsonText } from '../../../common/values/json.ts';
import type { RightsPlan } from '../../../run/commands/contract.ts';
import { changeRights, planRights, type RightsRequest } from '../../../run/commands/rights.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { applyOptions, planOptions } from '../../commands/acl/options.ts';
import { rightsText, rightsWarnings, words } from '../../plan/rights.ts';
import { runCallbacks, showRun } from '../callbacks.ts';
import { confirmationTime } from '../confirmation-time.ts';
import { observeMs } from './observing.ts';

export async function runAclPlan(call: Call<typeof planOptions>, world: World): Promise<Outcome> {
  const plan = await planRights(requestOf(call), world);
  const next = plan.document.outcome === 'planned' ? `\n  Do it:  rediscue acl apply ${words(call.arguments)}\n` : '';
  return showPlan(plan, `${rightsText(plan, world.stdout)}${next}`, call.options);
}

export async function runAclApply(call: Call<typeof applyOptions>, world: World): Promise<Outcome> {
  const { options } = call;
  const { yes, disconnect, 'dry-run': dryRun, 'break-clients': breaksClients } = options;
  const warnings: string[] = [];
  const onPlan = (plan: RightsPlan) => {
    warnings.push(...rightsWarnings(plan.document));
    if (!options.json) world.print(`${rightsText(plan, world.stderr)}\n`);
  };
  const request = { yes, disconnect, dryRun, breaksClients, confirmWithinMs: confirmationTime(options), onPlan };
  const result = await changeRights({ ...requestOf(call), ...request, ...runCallbacks(options, world) }, world);
  if ('kind' in result) {
    const document = { ...result.document, ...(warnings.length > 0 && { warnings }) };
    return showRun({ ...result, document }, options, world);
  }
  const { outcome } = result.document;
  const plan = outcome === 'declined' ? '' : `${rightsText(result, world.stderr)}\n`;
  const next = outcome === 'refused' ? '  Do it all the same: --break-clients\n\n' : '';
  return showPlan(result, `${plan}${next}Nothing was changed.\n`, options);
}

function requestOf({ arguments: [user = '', ...rules], options }: Call<typeof planOptions>): RightsRequest {
  return { user, rules, target: options.target, observeMs: observeMs(options) };
}

function showPlan({ document }: RightsPlan, text: string, { json }: { json: boolean }): Outcome {
  const { outcome, user } = document;
  const status = outcome === 'refused' ? 1 : 0;
  if (json) return { status, stdout: jsonText(document) };
  return { status, stdout: outcome === 'unneeded' ? `${clean(user)} has these rights already.\n` : text };
}
