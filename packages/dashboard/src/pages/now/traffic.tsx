import type { Summary } from '../../../../rediscue/src/watch/summary/contract.ts';
import { AgentText } from '../../parts/agent-text.tsx';
import { amount, percent } from '../../parts/numbers.ts';
import { asSearch } from '../../parts/query.ts';
import { duration, time } from '../../parts/time.ts';

/** The top of the page "Traffic": the commands that take the most time, and the queues. */
export function Traffic({ summary }: { summary: Summary | null }) {
  if (summary?.trafficOf == null) return null;
  const { trafficOf, top, topMissing, queues } = summary;
  return (
    <div class={queues.length > 0 ? 'cols half sec busy' : 'sec busy'}>
      <section aria-labelledby="top">
        <div class="head">
          <h2 id="top">Top commands</h2>
          <span class="faint opt">measured once a minute</span>
          <a class="all" href={`/traffic${asSearch({ instance: trafficOf })}`}>
            All traffic of {trafficOf}
          </a>
        </div>
        {topMissing === null ? <Top top={top} /> : <p class="dim">{topMissing}</p>}
      </section>
      {queues.length > 0 && <Queues {...summary} />}
    </div>
  );
}

const Top = ({ top }: Pick<Summary, 'top'>) => (
  <table>
    <thead>
      <tr>
        <th>Command</th>
        <th class="n">Calls</th>
        <th class="n">Share of time</th>
      </tr>
    </thead>
    <tbody>
      {top.map(({ command, keys, client, callsPerSecond, failedShare, timeShare, isEstimated }, index) => (
        <tr key={`${command} ${index}`}>
          <td>
            <code>{keys === null ? command : `${command} ${keys}`}</code>{' '}
            {client !== null && (
              <span class="dim">
                from <bdi>{client}</bdi>
              </span>
            )}
            {failedShare !== undefined && <p class="w">{percent(failedShare)} failed</p>}
          </td>
          <td class="n">{`${isEstimated ? '~' : ''}${amount(callsPerSecond, 'per-second')}`}</td>
          <td class="n">
            {timeShare === null ? '–' : percent(timeShare, isEstimated)}
            <span class="bar opt">
              <i style={{ width: `${100 * Math.min(1, timeShare ?? 0)}%` }} />
            </span>
          </td>
        </tr>
      ))}
    </tbody>
  </table>
);

const Queues = ({ queues, moreQueues, queuesAt }: Summary) => (
  <section aria-labelledby="queues">
    <div class="head">
      <h2 id="queues">Queues</h2>
      {queuesAt !== null && <span class="r">as of {time(queuesAt)}</span>}
    </div>
    <table>
      <thead>
        <tr>
          <th>Queue</th>
          <th class="n">Waiting</th>
          <th class="n opt">Oldest</th>
          <th class="n opt">Taken</th>
          <th class="n">Workers</th>
        </tr>
      </thead>
      <tbody>
        {queues.map(({ name, library, problem, waiting, oldestSeconds, outPerSecond, workers, isPaused }, index) => (
          <tr key={`${name} ${index}`}>
            <td>
              <code>{name}</code> <span class="dim">{library}</span>
              {problem !== null && (
                <p class="w">
                  <AgentText text={problem} />
                </p>
              )}
            </td>
            <td class="n">{amount(waiting, 'count')}</td>
            <td class="n opt">{oldestSeconds === null ? '–' : duration(oldestSeconds * 1000)}</td>
            <td class="n opt">{amount(outPerSecond, 'per-second')}</td>
            <td class="n">{isPaused ? 'paused' : amount(workers, 'count')}</td>
          </tr>
        ))}
      </tbody>
    </table>
    {moreQueues > 0 && <p class="faint">And {amount(moreQueues, 'count')} more.</p>}
  </section>
);
