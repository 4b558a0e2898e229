import { type Json, list, text } from '../facts/json.ts';
import type { Part } from '../facts/schema.ts';
import { partsOf } from './caches.ts';
import type { Parameters } from './client.ts';
import type { Inquiry } from './inquiry.ts';

/** One list of EC2, as `aws ec2 describe-…` prints it. Null: it is not whole. */
async function describe(
  inquiry: Inquiry,
  what: string,
  [operation, command]: readonly [string, string],
  key: string,
  parameters: Parameters,
): Promise<Json | null> {
  const { entries, isWhole } = await inquiry.all(what, async (next) => {
    const paged = next === undefined ? parameters : { ...parameters, NextToken: next };
    const answer = await inquiry.client.query('ec2', operation, paged);
    return { entries: list(answer, key), next: text(answer, 'NextToken') };
  });
  const says = { [key]: entries };
  if (entries.length > 0) inquiry.report(`ec2 ${command}`, says);
  return isWhole ? says : null;
}

/** Filters, and not lists of ids: one that doesn't exist any more would make the whole call fail. */
const chosen = (filter: string, ids: readonly string[]): Parameters => ({
  'Filter.1.Name': filter,
  'Filter.1.Value': [...new Set(ids)],
});

/**
 * The security groups and subnets between services and caches, and what connects their networks where these are not
 * the same.
 */
export async function readNetworks(
  inquiry: Inquiry,
  services: readonly Part<'services'>[],
  caches: readonly Part<'instances'>[],
): Promise<void> {
  const guarded = [...services, ...caches].flatMap(({ firewalls }) => firewalls);
  const subnets = services.flatMap((each) => each.subnets);
  if (services.every(({ firewalls }) => firewalls.length === 0) || caches.length === 0) return;
  const [groups, parts] = await Promise.all([
    describe(
      ...([inquiry, 'security groups', ['DescribeSecurityGroups', 'describe-security-groups']] as const),
      'SecurityGroups',
      chosen('group-id', guarded),
    ),
    subnets.length === 0
      ? null
      : describe(
          ...([inquiry, 'subnets', ['DescribeSubnets', 'describe-subnets']] as const),
          'Subnets',
          chosen('subnet-id', subnets),
        ),
  ]);
  const { firewalls } = partsOf(groups ?? {});
  const networks = new Set([...firewalls, ...partsOf(parts ?? {}).subnets].flatMap(({ network }) => network ?? []));
  if (networks.size > 1) await readLinks(inquiry);
}

async function readLinks(inquiry: Inquiry): Promise<void> {
  const found = await Promise.all([
    describe(
      ...([
        inquiry,
        'peerings of networks',
        ['DescribeVpcPeeringConnections', 'describe-vpc-peering-connections'],
      ] as const),
      'VpcPeeringConnections',
      chosen('status-code', ['active']),
    ),
    describe(
      ...([
        inquiry,
        'transit gateways',
        ['DescribeTransitGatewayVpcAttachments', 'describe-transit-gateway-vpc-attachments'],
      ] as const),
      'TransitGatewayVpcAttachments',
      chosen('state', ['available']),
    ),
  ]);
  if (found.includes(null)) return;
  const listing = { provider: 'aws', kind: 'connector', region: inquiry.client.region };
  inquiry.report('ec2 describe-vpc-peering-connections', { schema: 1, listings: [listing] });
}
