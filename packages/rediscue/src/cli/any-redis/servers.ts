import type { EndpointView } from '../../diagnose/causes/define.ts';
import { roleOf } from '../../diagnose/causes/live/topology.ts';
import { projectView } from '../../diagnose/view.ts';
import type { Inspection } from './inspect.ts';

export interface ServerRow {
  /** The target without secrets. */
  target: string;
  address: string;
  /** Null: the server didn't say. */
  role: 'primary' | 'replica' | 'sentinel' | null;
  state: string;
}

const order: readonly ServerRow['role'][] = ['primary', 'replica', null, 'sentinel'];

/** Each server that the diagnosis contacted, with the name of its target. */
export function endpointsIn({ report, facts }: Inspection): { target: string; at: EndpointView }[] {
  const names = new Set(report.targets.map(({ name }) => name));
  return projectView(facts)
    .targets.filter(({ name }) => names.has(name))
    .flatMap(({ name, endpoints }) => endpoints.map((at) => ({ target: name, at })));
}

export const serversIn = (inspection: Inspection): ServerRow[] =>
  endpointsIn(inspection)
    .map(({ target, at }) => ({ target, address: at.subject, role: roleOf(at) ?? null, state: stateOf(at) }))
    .toSorted((one, other) => order.indexOf(one.role) - order.indexOf(other.role));

function stateOf(at: EndpointView): string {
  if (at.get('connect')?.used === null || at.get('resolve')?.addresses.length === 0) return 'not reachable';
  const login = at.get('auth')?.outcome;
  if (login === 'missing') return 'needs a password';
  if (login === 'rejected') return 'refuses the password';
  const tls = at.get('tls');
  if (tls?.asked && (tls.state !== 'ok' || tls.verifyError !== null || tls.nameMismatch)) return 'TLS fails';
  const speaks = at.get('speak')?.state;
  if (speaks === undefined) return 'not checked';
  if (speaks !== 'resp') return speaks === 'other' ? 'not Redis' : 'not answering';
  if (at.info('loading') === '1') return 'loading its data';
  if (at.info('master_sync_in_progress') === '1') return 'copying all data';
  const link = at.info('master_link_status');
  if (link === undefined) return 'running';
  return link === 'up' ? 'replicating' : 'not connected to its primary';
}
