import type { ObjectOf } from '../../../../facts/index.ts';
import { withoutKey } from './links.ts';
import type { ManagedRedis } from './managed-redis.ts';
import type { Plan, PlannedResource } from './plan.ts';
import { blocksAt, blocksNamed, given, ignoresChanges } from './resources.ts';
import type { TerraformBlock } from './types.ts';
import { addressOf, knownNumber, plainText, type TerraformValue } from './values.ts';

type Holder = Pick<TerraformBlock, 'attributes' | 'blocks'>;

/** Sources that a security group's rule lets in: addresses, lists of them, or a group. */
const sources = {
  anything: /^(?:cidr_blocks|ipv6_cidr_blocks|prefix_list_ids|cidr_ipv4|cidr_ipv6|prefix_list_id)$/,
  groups: ['security_groups', 'source_security_group_id', 'referenced_security_group_id'],
};
const ruleTypes = ['aws_security_group_rule', 'aws_vpc_security_group_ingress_rule'];
/** They give a group to something that names none itself. */
const attachments = ['aws_network_interface_sg_attachment', 'aws_network_interface'];

/** Security groups that a value names; null where one of them is not of this plan. */
function groupsIn(value: TerraformValue | null, plan: Plan): string[] | null {
  if (value === null) return null;
  const items = value.is === 'list' ? value.items : [value];
  const found = items.map((item) => {
    const own = item.is === 'reference' ? addressOf(item.to) : null;
    return own?.type === 'aws_security_group' && plan.at(own.resource) ? own.resource : null;
  });
  return found.length === 0 || found.includes(null) ? null : found.filter((each) => each !== null);
}

/** The groups that a rule lets in at a port. Null for addresses or unknown groups. */
function letIn(rule: Holder, port: number, own: string, plan: Plan): string[] | null {
  const [from, to] = ['from_port', 'to_port'].map((name) => knownNumber(given(rule, name)));
  const isForAll = /^(?:-1|all)$/.test(plainText(given(rule, 'protocol', 'ip_protocol')) ?? '');
  if (!isForAll && from != null && to != null && (port < from || port > to)) return [];
  const names = [...rule.attributes.keys()].filter((name) => given(rule, name) !== null);
  if (names.some((name) => sources.anything.test(name)) || (from == null && !isForAll)) return null;
  const isOwn = plainText(given(rule, 'self')) === 'true' ? [own] : [];
  const source = given(rule, ...sources.groups);
  const groups = source === null ? [] : groupsIn(source, plan);
  return groups && [...isOwn, ...groups];
}

/** All groups that may reach a port in one of these groups, with the first rule that says so. */
function letInto(groups: readonly string[], port: number, plan: Plan) {
  const isOfUnknown = (rule: PlannedResource) => groupsIn(given(rule, 'security_group_id'), plan) === null;
  if (plan.ofTypes(...ruleTypes).some(isOfUnknown)) return null;
  const rules = groups.flatMap((own) => [
    ...blocksNamed(plan.at(own) as PlannedResource, 'ingress').map((rule) => ({ own, rule, place: rule.place })),
    ...plan
      .ofTypes(...ruleTypes)
      .filter((rule) => plainText(given(rule, 'type')) !== 'egress')
      .filter((rule) => given(rule, 'security_group_id')?.through.some((to) => addressOf(to)?.resource === own))
      .map((rule) => ({ own, rule, place: rule.place })),
  ]);
  const found = rules.map(({ own, rule, place }) => ({ place, groups: letIn(rule, port, own, plan) }));
  const [first] = found.filter((each) => each.groups?.length !== 0);
  if (first === undefined || found.some((each) => each.groups === null)) return null;
  return { place: first.place, groups: new Set(found.flatMap((each) => each.groups ?? [])) };
}

/** Servers and functions with their own security groups. */
const clientGroups = (client: PlannedResource): TerraformValue | null =>
  client.type === 'aws_lambda_function'
    ? given(blocksAt(client, 'vpc_config')[0] ?? client, 'security_group_ids')
    : given(client, 'vpc_security_group_ids');

const leadsTo = (holder: Holder, address: string): boolean =>
  holder.attributes.values().some(({ through }) => through.some((to) => addressOf(to)?.resource === address)) ||
  holder.blocks.some((each) => leadsTo(each, address));

/** Clients that get the address of a cache, but are in none of the security groups that its own lets in. */
export function closedGroups(redis: readonly ManagedRedis[], plan: Plan): ObjectOf<'security-group-closed'>[] {
  const clients = plan.ofTypes('aws_instance', 'aws_launch_template', 'aws_lambda_function');
  if (clients.length === 0 || plan.ofTypes(...attachments).length > 0) return [];
  return redis.flatMap(({ resource, cloud }) => {
    const own = cloud === 'aws' ? groupsIn(given(resource, 'security_group_ids'), plan) : null;
    if (own === null || ignoresChanges(resource, 'security_group_ids')) return [];
    const port = knownNumber(given(resource, 'port')) ?? 6379;
    const open = own.some((group) => ignoresChanges(plan.at(group) as PlannedResource, 'ingress'))
      ? null
      : letInto(own, port, plan);
    if (open === null) return [];
    return clients.flatMap((client): ObjectOf<'security-group-closed'>[] => {
      const value = clientGroups(client);
      const groups = groupsIn(value, plan);
      const isLetIn = groups === null || groups.some((group) => open.groups.has(group));
      if (value === null || isLetIn || !leadsTo(client, withoutKey(resource.address))) return [];
      const data = { groups, cache: resource.address, port, into: own[0] ?? '', rule: open.place };
      return [{ kind: 'security-group-closed', name: client.address, place: value.place, data }];
    });
  });
}
