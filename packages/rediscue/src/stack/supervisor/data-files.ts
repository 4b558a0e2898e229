import { existsSync } from 'node:fs';
import { logFault } from '../held/log-fault.ts';
import { persistenceOf } from '../held/on-disk.ts';
import { write } from './journal.ts';
import type { Members } from './members.ts';
import type { NodeAnswer } from './questions.ts';
import { rescueData } from './rescue.ts';
import type { Watch } from './watch.ts';

const everyMs = 1000;
/** While a repair doesn't help, as on a full disk, it is tried less and less often: each try forks the server. */
const maxWaitMs = 300_000;

type Fault = 'folder' | 'log-deleted' | 'log-truncated' | 'snapshot' | 'socket';

/** Has running servers write their data again when somebody removes their files. */
export class DataFiles {
  readonly #members: Members;
  #checkedAt = Number.NEGATIVE_INFINITY;
  /** By process ID. */
  #faults = new Map<number, { fault: Fault; tries: number; dueAt: number }>();
  /** Nodes whose snapshot was seen. A new server has none yet. */
  readonly #hadSnapshot = new Set<string>();

  constructor(members: Members) {
    this.#members = members;
  }

  async keep(): Promise<void> {
    const now = performance.now();
    if (now - this.#checkedAt < everyMs) return;
    this.#checkedAt = now;
    const pids = new Set(this.#members.nodes.map(({ pid }) => pid));
    this.#faults = new Map([...this.#faults].filter(([pid]) => pids.has(pid)));
    for (const node of this.#members.nodes) {
      const { pid, answer } = node;
      if (pid === null || answer === null || node.process !== 'running' || isBusy(answer)) continue;
      const fault = await this.#faultOf(node, answer);
      const known = this.#faults.get(pid);
      if (fault === null) this.#faults.delete(pid);
      // It has to be seen twice: an answer may be older than the files, and `rm -r` may still be at work.
      else if (known?.fault !== fault) this.#faults.set(pid, { fault, tries: 0, dueAt: now });
      else if (now >= known.dueAt) {
        known.tries += 1;
        known.dueAt = now + Math.min(everyMs * 2 ** known.tries, maxWaitMs);
        await this.#repair(node, fault);
      }
    }
  }

  async #faultOf(node: Watch<NodeAnswer>, answer: NodeAnswer): Promise<Fault | null> {
    const { name } = node.member;
    const files = this.#members.layout.member(node.member);
    const persistence = await persistenceOf(files);
    // In a group, such a node is restarted, and copies the data of the others.
    const isAlone = this.#members.nodes.length === 1;
    if (persistence.keeps === 'nothing') return null;
    if (node.isHomeless) return isAlone ? 'folder' : null;
    const fault = await logFault(files.data, persistence, answer);
    if (fault !== null) return `log-${fault}`;
    if (persistence.keeps === 'snapshot') {
      if (existsSync(persistence.snapshot)) this.#hadSnapshot.add(name);
      else if (this.#hadSnapshot.has(name) && answer.keys > 0) return 'snapshot';
    }
    return existsSync(files.socket) || node.hasLostSocket ? null : 'socket';
  }

  async #repair(node: Watch<NodeAnswer>, fault: Fault): Promise<void> {
    const { name } = node.member;
    const record = (event: 'data-back' | 'restarted', text: string) =>
      write(this.#members.layout.journal, { event, member: name, text });
    if (fault === 'folder') return rescueData(this.#members, node);
    if (fault === 'socket') {
      // Only a start makes it again. Until then, `status` and the next supervisor can't reach the node.
      node.hasLostSocket = true;
      if (this.#members.nodes.length > 1) return;
      node.terminate();
      return record('restarted', node.restartText);
    }
    await node.talk.send(fault === 'snapshot' ? 'BGSAVE' : 'BGREWRITEAOF');
    const what = fault === 'snapshot' ? 'snapshot' : 'append-only file';
    const how = fault === 'log-truncated' ? 'truncated or replaced' : 'deleted';
    record('data-back', `The ${what} of ${name} was ${how}, so ${name} writes it again from memory`);
  }
}

const isBusy = ({ isLoading, isSaving, replication }: NodeAnswer): boolean =>
  isLoading || isSaving || (replication?.role === 'replica' && replication.isCopying);
