// Network policies of a cluster. Not every cluster has a plugin that enforces them, so a policy only counts if no
// server has the app among its clients.
import type { FactData } from '../../../../facts/index.ts';
import type { CauseFinding, EndpointView } from '../define.ts';
import { type Action, edit, fix, objectAt, patch } from '../fixes/index.ts';
import { isConnected, type PodApp, podAppsOf, workloadText } from '../live/index.ts';

type Denial = FactData<'kubernetes'>['denials'][number];

const addRule = (direction: string, hasRules: boolean, rule: object): object[] => [
  hasRules
    ? { op: 'add', path: `/spec/${direction}/-`, value: rule }
    : { op: 'add', path: `/spec/${direction}`, value: [rule] },
];

const labelText = (labels: Readonly<Record<string, string>>): string =>
  Object.entries(labels)
    .map((pair) => pair.join('='))
    .join(', ');

function letIn(denial: Denial, app: PodApp | undefined): Action {
  const { policy, direction, place, peer, hasRules = false, missingLabels } = denial;
  if (app && missingLabels && /^(Deployment|StatefulSet|DaemonSet)$/.test(app.workload.kind))
    return fix(
      `Give the pods of ${app.workload.name} the label ${labelText(missingLabels)}, which the policy asks for`,
      patch(app, workloadText(app.workload), { spec: { template: { metadata: { labels: missingLabels } } } }),
    );
  const title = `Add a rule to ${policy} that allows ${direction} between the two pods`;
  const object = objectAt(place);
  // An empty selector would allow every pod.
  if (!object || !peer?.port || Object.keys(peer.labels).length === 0) return fix(title, edit(place));
  const other = {
    podSelector: { matchLabels: peer.labels },
    ...(peer.namespace !== object.namespace && {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': peer.namespace } },
    }),
  };
  const rule = { [direction === 'ingress' ? 'from' : 'to']: [other], ports: [{ port: peer.port }] };
  return fix(title, patch(object, object.object, addRule(direction, hasRules, rule)));
}

/** The blocked endpoints that clients need. Replicas and other Sentinels aren't among them. */
function blocked({ target }: EndpointView): EndpointView[] {
  return target.endpoints.filter((at) => {
    const cluster = at.get('kubernetes');
    const learned = at.get('learned');
    const isNeeded =
      !learned || at.isEntry || learned?.as === 'node' || (learned?.from === 'sentinel' && learned.as === 'primary');
    const addresses = cluster?.from.flatMap((pod) => pod.addresses) ?? [];
    const isClient = at.value('clients')?.byAddress.some(({ address }) => addresses.includes(address));
    // Clients ask a Sentinel only for a moment.
    const isIn = at.target.declared?.kind === 'sentinel' && at.isEntry ? isConnected(target, addresses) : isClient;
    return isNeeded && (cluster?.denials.length ?? 0) > 0 && isIn !== true;
  });
}

/** One finding for a target, however many of its servers are blocked. */
export function deniedByPolicy(at: EndpointView): CauseFinding | null {
  const cluster = at.get('kubernetes');
  const [first] = cluster?.denials ?? [];
  if (!cluster || !first || blocked(at)[0] !== at) return null;
  const denials = cluster.denials.filter(({ direction }) => direction === first.direction);
  const names = [...new Set(denials.map(({ policy }) => policy))].join(', ');
  const pod = cluster.from[0]?.pod;
  const app = podAppsOf(at.target).find(({ pods }) => pods.some(({ name }) => name === pod));
  const lacks = first.missingLabels ? `, because it lacks the label ${labelText(first.missingLabels)}` : '';
  const rule =
    first.direction === 'egress'
      ? `${first.pod} may not connect to it`
      : `it accepts no connection from ${pod ?? 'the application'}${lacks}`;
  return {
    // Pods that are ready may do without for now.
    severity: cluster.from.every(({ ready }) => ready) && 'error',
    summary: `The network policy ${names} blocks the application from ${at.subject}: ${rule}.`,
    why: `the network policy ${names} blocks ${at.subject}`,
    evidence: ['kubernetes', 'clients'],
    where: denials.map(({ place }) => place),
    concerns: at.target.endpoints.map(({ subject }) => subject),
    remedies: letIn(first, app),
  };
}

/** An egress policy has no rule for DNS, so the app can't resolve the name of Redis. */
export function namesDenied(at: EndpointView): CauseFinding[] {
  if (at.get('appPods') === undefined) return [];
  return podAppsOf(at.target).flatMap((app) => {
    const [first] = app.namesBlockedBy;
    const addresses = app.pods.flatMap((pod) => pod.addresses);
    if (first === undefined || isConnected(at.target, addresses) === true) return [];
    const ports = ['UDP', 'TCP'].map((protocol) => ({ protocol, port: 53 }));
    const names = app.namesBlockedBy.map(({ policy }) => policy).join(', ');
    return {
      severity: app.pods.every(({ ready }) => ready) && 'error',
      which: app.workload.name,
      summary:
        `${app.workload.name} can't resolve the name ${at.subject.replace(/:\d+$/, '')}: the network policy ` +
        `${names} doesn't let its pods reach DNS (port 53).`,
      why: `the network policy ${names} blocks DNS`,
      evidence: ['appPods', 'clients'],
      where: { file: app.place.file.replace(/[^/]+\/[^/]+$/, `networkpolicy/${first.policy}`) },
      concerns: at.target.endpoints.map(({ subject }) => subject),
      remedies: fix(
        `Allow DNS in ${first.policy}`,
        patch(app, `networkpolicy/${first.policy}`, addRule('egress', first.hasRules, { ports })),
      ),
    };
  });
}
