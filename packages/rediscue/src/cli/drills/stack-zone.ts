import { isIPv6 } from 'node:net';
import { hasConsent } from '../../common/consent.ts';
import { findProgram } from '../../common/find-program.ts';
import { untilUp } from '../../stack/await.ts';
import { stackCommandErrors } from '../../stack/commands/errors.ts';
import { secretsOf } from '../../stack/files/index.ts';
import { openStack } from '../../stack/open-stack.ts';
import { stackTarget } from '../../stack/stack-target.ts';
import { readStatus } from '../../stack/status.ts';
import { drillErrors } from '../../verify/drills/errors.ts';
import { stackName } from '../../verify/drills/history.ts';
import { firewallFor, insideAddress, localRules } from '../../verify/drills/network/local-rules.ts';
import { drillServerOf, groupOfStack } from '../../verify/drills/stack-group.ts';
import type { World } from '../command.ts';
import { primaryOf } from '../stack/drill.ts';
import type { Zone, ZoneCall } from './cut-zone.ts';

const healedWithinMs = 60_000;

/** The primary of a stack on this machine. */
export async function stackZone({ arguments: [named], options }: ZoneCall, world: World): Promise<Zone> {
  const { folder, shown, stack } = openStack(options.dir, world);
  const { signal } = world;
  const status = await readStatus(folder, stack, signal);
  if (status.status !== 'healthy')
    throw stackCommandErrors.noDrill({ why: status.problems[0] ?? 'the stack is not healthy' });
  if (stack.topology !== 'replicated')
    throw drillErrors.notPossible({
      why:
        stack.topology === 'cluster'
          ? "the nodes of a local cluster share one address, so one of them can't be cut off"
          : 'there is only one server, so no replica can take over',
      instead: 'Freeze the primary instead: rediscue drill failover --fault freeze',
    });
  if (!options['dry-run'] && process.getuid?.() !== 0)
    throw drillErrors.notPossible({
      why: 'only root can cut the network of this machine',
      instead: 'Run it as root, with the same folder: sudo rediscue drill zone',
    });
  const lead = primaryOf(status, named);
  const firewall = firewallFor(lead);
  if (!options['dry-run'] && (await findProgram(firewall)) === null)
    throw drillErrors.notPossible({ why: `${firewall} is not installed`, instead: 'Install the package iptables.' });
  const about = { stack, folder, status, secrets: await secretsOf(folder), signal };
  return {
    target: stackName(shown),
    redis: await stackTarget(folder, world),
    servers: [lead.name],
    group: await groupOfStack(about, lead),
    order: (until) => ({ ...localRules(lead, until), environment: {} }),
    inside: isIPv6(lead.host) ? [] : [drillServerOf(about, lead, insideAddress)],
    untilHealthy: async (began) => {
      const { isUp } = await untilUp(folder, stack, { signal, timeoutMs: healedWithinMs });
      return isUp ? performance.now() - began : null;
    },
    hasConsent: (question) => hasConsent(`${question}\n\nStart the drill?`, options, drillErrors.noConsent({}), world),
  };
}
