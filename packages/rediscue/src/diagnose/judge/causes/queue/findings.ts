import { bytes, parseBytes } from '../../../../common/bytes.ts';
import { isPattern } from '../../../../common/key-tokens.ts';
import type { CauseFinding, EndpointView } from '../define.ts';
import { type Action, callOnKeys, fix } from '../fixes/index.ts';
import { raiseLimit } from '../memory/raise-limit.ts';
import { raised } from '../memory/room.ts';
import { bigJobBytes, smallerJobs } from './job-size.ts';
import { type QueueCode, type QueueProblem, queueProblems } from './rules.ts';

/** The table shows the others. */
const maxFindings = 3;

/** The findings of one rule about the queues of a server. */
export function queueFindings(at: EndpointView, code: QueueCode): CauseFinding[] {
  const all = at.value('queues');
  if (all === undefined) return [];
  return queueProblems(all)
    .filter((problem) => problem.code === code)
    .slice(0, maxFindings)
    .map((problem) => {
      const { queue, summary, severity, advice } = problem;
      const measured = at.value('keys')?.biggest.find(({ key }) => key === queue.key);
      const job = measured === undefined ? null : bigJobBytes(measured, [queue]);
      return {
        summary: job === null ? summary : `${summary} Each job takes about ${bytes(job)}.`,
        severity,
        which: queue.group === null ? queue.key : [queue.key, queue.group],
        evidence: ['queues'],
        explainsNothing: !fillsMemory(at, problem),
        remedies: [
          fix(job === null ? advice : `${advice}. Also ${smallerJobs}`),
          gainTime(at, problem),
          inspect(at, problem),
        ],
      };
    });
}

/** The queue was seen to hold most of the data, so a big key and a full memory are its symptoms. */
function fillsMemory(at: EndpointView, { code, queue }: QueueProblem): boolean {
  const [biggest] = at.value('keys')?.biggest ?? [];
  const data = at.infoNumber('used_memory_dataset');
  return code !== 'queue/jobs-pile-up' && biggest?.key === queue.key && data !== undefined && biggest.bytes >= data / 2;
}

function gainTime(at: EndpointView, problem: QueueProblem): Action[] {
  const limit = at.infoNumber('maxmemory');
  const more = limit && (problem.fullInMs !== null || fillsMemory(at, problem)) ? raised(at, limit) : null;
  if (more === null) return [];
  const title = `To gain time, raise the memory limit to ${bytes(parseBytes(more) ?? 0)}`;
  return raiseLimit(at, more, title);
}

function inspect(at: EndpointView, { code, queue: { key, group, library } }: QueueProblem): Action | null {
  if (code === 'queue/jobs-pile-up' || isPattern(key)) return null;
  // BullMQ keeps jobs with a priority apart.
  const prioritized = library === 'bullmq' && callOnKeys(at, 'ZCARD', key.replace(/wait$/, 'prioritized'));
  return group === null
    ? fix('See whether it gets shorter', [callOnKeys(at, 'LLEN', key), prioritized])
    : fix('See its consumers and their pending entries', callOnKeys(at, 'XINFO', 'CONSUMERS', key, group));
}
