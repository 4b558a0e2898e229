import { clean } from '../../common/text/layout.ts';
import { upperFirst } from '../../common/text/letter-case.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { storedStep } from '../store/earlier-records.ts';
import type { Store } from '../store/index.ts';
import { LostReplicaNote, lostReplicas } from './lost-replicas.ts';
import type { AgentOptions } from './options.ts';
import { type DiagnosedFault, foundBy, isPartial, type StatusInput, statusOf } from './status.ts';
import { unwatchedOf, unwatchedSentence } from './unwatched.ts';

type AgentState = StatusInput & { hasNoTarget: boolean };

/** Nothing is known to be wrong, and yet not everything is known to work. */
export interface Unclear {
  sentence: string;
  why: string | null;
}

const nowId = 'now';

/** The agent's current state, apart from its incidents. */
export interface Now {
  status: Report['status'];
  found: DiagnosedFault[];
  unclear: Unclear | null;
  /** An earlier release didn't store it. */
  unwatched?: { instance: string; since: number; why: string }[];
}

export function unclearOf(agent: AgentState): Unclear | null {
  const { diagnosis, problem, hasNoTarget } = agent;
  const status = statusOf(agent);
  if (status === 'healthy') return null;
  if (hasNoTarget) return { sentence: 'Which Redis should Rediscue watch?', why: problem && `${upperFirst(problem)}.` };
  const [reason] = diagnosis?.report.notChecked ?? [];
  const why = problem ?? (reason ? `${clean(reason.what)}: ${clean(reason.why)}` : null);
  if (status !== 'unknown') return { sentence: "Redis doesn't work, and no known cause explains it", why };
  const [first, ...others] = unwatchedOf(agent.members);
  if (first !== undefined) return { sentence: unwatchedSentence([first, ...others]), why: `${upperFirst(first.why)}.` };
  if (diagnosis === null) return { sentence: 'Checking your servers', why };
  if (problem !== null) return { sentence: 'The last diagnosis failed', why };
  if (isPartial(agent)) return { sentence: 'Nothing is wrong so far. Some servers are not checked yet', why };
  const members = [...agent.members];
  if (members.length > 0 && members.every(({ last }) => last?.isUp))
    return { sentence: 'Every server answers, but not everything was checked', why };
  return { sentence: 'No server could be checked', why };
}

/** Stores it for other programs: `rediscue alerts` says the same as the dashboard. */
export class NowRecord {
  readonly #store: Pick<Store, 'saveEntry'>;
  readonly #lost: LostReplicaNote;
  #last: readonly unknown[] = [];

  constructor({ store, folder, clock }: Pick<Required<AgentOptions>, 'store' | 'folder' | 'clock'>) {
    this.#store = store;
    this.#lost = new LostReplicaNote(folder, clock);
  }

  update(agent: AgentState): void {
    this.#lost.update(lostReplicas(agent.members));
    const unclear = unclearOf(agent);
    const unwatched = unwatchedOf(agent.members).map(({ instance, since, why }) => ({ instance, since, why }));
    const state = [agent.diagnosis, statusOf(agent), unclear?.sentence, unclear?.why, JSON.stringify(unwatched)];
    if (state.length === this.#last.length && state.every((part, index) => part === this.#last[index])) return;
    this.#last = state;
    const now: Now = { status: statusOf(agent), found: foundBy(agent), unclear, unwatched };
    this.#store.saveEntry({ id: nowId, entry: now as never }).catch(() => undefined);
  }
}

/** Undefined: an agent of an earlier release wrote the store. */
export function readNow(entries: Awaited<ReturnType<Store['entries']>>): Now | undefined {
  const now = entries.find(({ id }) => id === nowId)?.entry as Now | undefined;
  return now && { ...now, found: now.found.map((each) => ({ ...each, step: storedStep(each) })) };
}
