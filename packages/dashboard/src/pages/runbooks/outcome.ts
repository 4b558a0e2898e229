import type { RunDocument } from '../../../../rediscue/src/run/contract.ts';
import type { State } from '../../parts/icon.tsx';

const states: Partial<Record<RunDocument['outcome'], State>> = {
  done: 'healthy',
  undone: 'healthy',
  stopped: 'risk',
  interrupted: 'risk',
  'not-verified': 'broken',
};

/** A run that was undone because it didn't help has left the problem in place. */
export const stateOf = ({ outcome, remaining }: Pick<RunDocument, 'outcome' | 'remaining'>): State =>
  outcome === 'undone' && remaining.length > 0 ? 'broken' : (states[outcome] ?? 'unknown');
