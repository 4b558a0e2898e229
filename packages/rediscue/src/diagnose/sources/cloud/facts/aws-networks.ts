import type { Keeper } from './collected.ts';
import { type Json, list, number, text } from './json.ts';
import type { Part } from './schema.ts';

/** Security groups, subnets, and what connects networks, as `aws ec2 describe-… --output json` prints them. */

type DocumentReader = (document: Json, into: Keeper) => boolean;

const texts = (rule: Json, key: string, inner: string): string[] =>
  list(rule, key).flatMap((each) => text(each, inner) ?? []);

/** Rules that concern TCP. */
function rulesIn(document: Json, key: string): Part<'firewalls'>['inbound'] {
  return list(document, key).flatMap((rule) => {
    const protocol = text(rule, 'IpProtocol') ?? '';
    if (!/^(-1|tcp|6)$/.test(protocol)) return [];
    return {
      from: protocol === '-1' ? null : number(rule, 'FromPort'),
      to: protocol === '-1' ? null : number(rule, 'ToPort'),
      firewalls: texts(rule, 'UserIdGroupPairs', 'GroupId'),
      ranges: [...texts(rule, 'IpRanges', 'CidrIp'), ...texts(rule, 'Ipv6Ranges', 'CidrIpv6')],
      isOther: list(rule, 'PrefixListIds').length > 0,
    };
  });
}

/** The region is only in the ARN, which older answers don't have. */
const regionOf = (document: Json, key: string): string | null => text(document, key)?.split(':')[3] || null;

export const networkReaders: Readonly<Record<string, DocumentReader>> = {
  SecurityGroups: (group, into) => {
    const id = text(group, 'GroupId');
    if (id === null || !('IpPermissions' in group)) return false;
    return into.keep('firewalls', {
      provider: 'aws',
      id,
      name: text(group, 'GroupName'),
      region: regionOf(group, 'SecurityGroupArn'),
      network: text(group, 'VpcId'),
      inbound: rulesIn(group, 'IpPermissions'),
      outbound: rulesIn(group, 'IpPermissionsEgress'),
    });
  },
  Subnets: (subnet, into) => {
    const id = text(subnet, 'SubnetId');
    if (id === null || !('CidrBlock' in subnet)) return false;
    const [network, range] = [text(subnet, 'VpcId'), text(subnet, 'CidrBlock')];
    return into.keep('subnets', { provider: 'aws', id, network, range });
  },
  VpcPeeringConnections: (peering, into) => {
    const name = text(peering, 'VpcPeeringConnectionId');
    if (name === null) return false;
    const status = text(peering, 'Status', 'Code');
    return into.keep('connectors', {
      provider: 'aws',
      name,
      network: text(peering, 'AccepterVpcInfo', 'VpcId'),
      peer: text(peering, 'RequesterVpcInfo', 'VpcId'),
      status,
      state: status === 'active' ? 'ready' : 'failed',
    });
  },
  TransitGatewayVpcAttachments: (attachment, into) => {
    const name = text(attachment, 'TransitGatewayAttachmentId');
    if (name === null) return false;
    const status = text(attachment, 'State');
    return into.keep('connectors', {
      provider: 'aws',
      name,
      network: text(attachment, 'VpcId'),
      peer: text(attachment, 'TransitGatewayId'),
      status,
      state: status === 'available' ? 'ready' : 'unknown',
    });
  },
};
