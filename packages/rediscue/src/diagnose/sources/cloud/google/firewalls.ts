import { BlockList, isIPv4 } from 'node:net';
import type { CollectedFacts } from '../facts/collected.ts';
import { at, type Json, list, number, text } from '../facts/json.ts';
import { hostsOf, type Service } from './cloud-run.ts';
import type { Inquiry } from './inquiry.ts';

type Instance = CollectedFacts['instances'][number];

/** Reports the services that the network's firewall blocks from their instance. */
export async function askForFirewalls(
  services: readonly Service[],
  instances: readonly Instance[],
  inquiry: Inquiry,
): Promise<void> {
  await Promise.all(
    instances.map(async ({ network, endpoints }) => {
      const users = services.filter(
        (service) =>
          service.access !== 'none' && hostsOf([service]).some((host) => endpoints.some((e) => e.host === host)),
      );
      const [endpoint] = endpoints;
      if (network === null || users.length === 0 || endpoint === undefined || !isIPv4(endpoint.host)) return;
      await askForNetwork(network, { host: endpoint.host, port: endpoint.port ?? 6379 }, users, inquiry);
    }),
  );
}

async function askForNetwork(
  network: string,
  { host, port }: { host: string; port: number },
  users: readonly Service[],
  inquiry: Inquiry,
): Promise<void> {
  const { api, listener } = inquiry;
  const what = `the firewall of the network ${network}`;
  const asked = `gcloud compute networks get-effective-firewalls ${network} --project ${api.project}`;
  try {
    const path = `projects/${api.project}/global/networks/${network}/getEffectiveFirewalls`;
    const answer = await api.ask('compute', path);
    const isOutgoing = (rule: Json) => text(rule, 'direction') === 'EGRESS' && rule.disabled !== true;
    // Their order among the rules depends on settings of the network and the organization.
    if (list(answer, 'firewallPolicys').some((policy) => list(policy, 'rules').some(isOutgoing)))
      return listener.miss(what, `it has policies, which Rediscue doesn't read: see \`${asked}\``);
    const rules = list(answer, 'firewalls').filter((rule) => isOutgoing(rule) && covers(rule, host, port));
    for (const service of users) {
      const [first] = rules
        .filter((rule) => isFor(rule, tagsOf(service)))
        .toSorted((a, b) => priorityOf(a) - priorityOf(b) || Number('allowed' in a) - Number('allowed' in b));
      if (first === undefined || !('denied' in first)) continue;
      const about = { service: service.name, region: service.region, permission: text(first, 'name') };
      inquiry.refused(asked, { ...about, is: 'denied', kind: 'address', name: host, who: 'service', identity: null });
    }
  } catch (error) {
    inquiry.missed(what, error, 'roles/compute.viewer');
  }
}

const priorityOf = (rule: Json): number => number(rule, 'priority') ?? 1000;

/** Whether a rule is about connections to this address. */
function covers(rule: Json, host: string, port: number): boolean {
  const ranges = new BlockList();
  for (const range of [at(rule, 'destinationRanges') ?? '0.0.0.0/0'].flat()) {
    const [network = '', bits = '32'] = String(range).split('/');
    if (isIPv4(network)) ranges.addSubnet(network, Number(bits));
  }
  return ranges.check(host) && [...list(rule, 'allowed'), ...list(rule, 'denied')].some((each) => isTo(each, port));
}

function isTo(protocol: Json, port: number): boolean {
  if (!/^(all|tcp|6)$/.test(text(protocol, 'IPProtocol') ?? '')) return false;
  const ports = [at(protocol, 'ports') ?? '0-65535'].flat().map((each) => String(each).split('-').map(Number));
  return ports.some(([from = 0, to = from]) => from <= port && port <= to);
}

/** Rules for service accounts are about virtual machines. */
function isFor(rule: Json, tags: readonly string[]): boolean {
  const targets = at(rule, 'targetTags');
  if (Array.isArray(targets)) return targets.some((tag) => tags.includes(String(tag)));
  return rule.targetServiceAccounts === undefined;
}

/** Network tags of a service's direct egress, or those that Google gives to each connector. */
function tagsOf({ connector, region, document }: Service): string[] {
  if (connector !== null) return ['vpc-connector', `vpc-connector-${region}-${connector.split('/').at(-1)}`];
  const annotations = at(document, 'spec', 'template', 'metadata', 'annotations');
  const given = /"tags"\s*:\s*(\[[^\]]*\]|"[^"]*")/.exec(
    text(annotations, 'run.googleapis.com/network-interfaces') ?? '',
  );
  return given?.[1]?.match(/[a-z][a-z0-9-]*/g) ?? [];
}
