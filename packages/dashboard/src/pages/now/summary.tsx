import './summary.css';
import { useState } from 'preact/hooks';
import type { Usage } from '../../../../rediscue/src/watch/servers/contract.ts';
import type { Availability, Summary } from '../../../../rediscue/src/watch/summary/contract.ts';
import { ApiError } from '../../live/source.ts';
import { useDocument } from '../../live/use-document.ts';
import { StateIcon } from '../../parts/icon.tsx';
import { useLast } from '../../parts/last.ts';
import { Memory } from '../../parts/memory.tsx';
import { amount, percent } from '../../parts/numbers.ts';
import { asSearch, useQuery } from '../../parts/query.ts';
import { date } from '../../parts/time.ts';

export interface SummarySelection {
  /** Null until the agent has answered. */
  summary: Summary | null;
  /** The group whose numbers and charts are shown; undefined: the agent chooses. */
  group: string | undefined;
  choose: (group: string) => void;
}

/** The numbers of all groups, and of the one that the reader chose. Until then, that is `usual`. */
export function useSummary(usual: string | null): SummarySelection {
  const { query, change } = useQuery(['group']);
  const group = query.value.group || usual || '';
  const search = asSearch({ group, utcOffset: String(-new Date().getTimezoneOffset()) });
  const { document, problem } = useLast(useDocument<Summary>(`summary${search}`, 5_000));
  // A bookmark may name a group that is no longer watched.
  if (problem instanceof ApiError && problem.status === 404 && query.value.group) change({ group: '' });
  const several = (document?.groups.length ?? 0) > 1 ? document?.shown?.name : undefined;
  return { summary: document, group: group || several, choose: (name) => change({ group: name }) };
}

/** A bar for each day: red with an outage, and green only as high as it was watched. */
function Days({ availability, hasCaption = false }: { availability: Availability; hasCaption?: boolean }) {
  const { sentence, days } = availability;
  const [pointed, point] = useState<string | null>(null);
  const text = ({ from, says }: (typeof days)[number]): string => `${date(from)}: ${says}`;
  const outages = days.filter(({ hasOutage }) => hasOutage).map(text);
  return (
    <div class={hasCaption ? 'days large' : 'days'}>
      <div role="img" aria-label={[sentence, ...outages].join(' ')} onPointerLeave={() => point(null)}>
        {days.map((day) => (
          <i
            key={day.from}
            class={day.hasOutage ? 'down' : undefined}
            style={{ '--watched': `${day.watchedShare === 0 ? 0 : Math.max(15, 100 * day.watchedShare)}%` }}
            title={hasCaption ? undefined : text(day)}
            onPointerEnter={() => point(text(day))}
          />
        ))}
      </div>
      {hasCaption && (
        <p aria-hidden="true">
          <span class="faint opt">{days.length} days ago</span>
          <span class="dim">{pointed ?? sentence}</span>
          <span class="faint">Today</span>
        </p>
      )}
    </div>
  );
}

/** One row for each group. A single group needs none. */
export function Groups({ summary, group, choose, headline }: SummarySelection & { headline?: string }) {
  if (summary === null || summary.groups.length < 2) return null;
  return (
    <section class="groups" aria-label="Groups">
      <table>
        <thead>
          <tr>
            <th>Group</th>
            <th class="opt">Last 90 days</th>
            <th class="n">Operations</th>
            <th class="n">Memory</th>
            <th class="n opt">Keys</th>
            <th class="n opt">Hit rate</th>
            <th class="n opt">Clients</th>
          </tr>
        </thead>
        <tbody>
          {summary.groups.map(({ name, state, says, usage, availability }) => (
            <tr key={name} class={name === group ? 'chosen' : undefined}>
              <td>
                <StateIcon state={state} />{' '}
                <button type="button" aria-pressed={name === group} onClick={() => choose(name)}>
                  {name}
                </button>
                <small>{says === `${headline}.` ? 'See the headline' : says}</small>
              </td>
              <td class="opt">
                <Days availability={availability} />
              </td>
              <td class="n">{amount(usage.operationsPerSecond, 'per-second')}</td>
              <td class="n">
                <Memory usage={usage} />
              </td>
              <td class="n opt">{amount(usage.keys, 'count')}</td>
              <td class="n opt">{amount(usage.hitRate, 'share')}</td>
              <td class="n opt">{amount(usage.clients, 'count')}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {summary.moreGroups > 0 && (
        <p>
          <a href="/servers">{amount(summary.moreGroups, 'count')} more</a>
        </p>
      )}
    </section>
  );
}

/** The current numbers of one group, and its last 90 days. */
export function Numbers({ summary }: Pick<SummarySelection, 'summary'>) {
  if (summary?.shown == null) return null;
  const { name, sentinelName, usage, availability } = summary.shown;
  return (
    <section class="numbers" aria-labelledby="numbers">
      <div class="head">
        <h2 id="numbers">
          <a href={`/groups/${encodeURIComponent(name)}`}>{name}</a>
        </h2>
        {sentinelName !== null && <span class="faint">Its Sentinels call it {sentinelName}</span>}
      </div>
      <dl class="tiles">
        {tilesOf(usage).map(([title, value, more]) => (
          <div key={title}>
            <dt>{title}</dt>
            <dd>
              <b>{value}</b>
              <small>{more}</small>
            </dd>
          </div>
        ))}
      </dl>
      <Days availability={availability} hasCaption />
    </section>
  );
}

function tilesOf(usage: Usage): [title: string, value: string, more: string | false][] {
  const { keys, expiringKeys, memoryBytes, maxMemoryBytes, blockedClients, lookupsPerSecond: lookups } = usage;
  const [operations, received] = [usage.operationsPerSecond, usage.bytesInPerSecond];
  const limit =
    memoryBytes !== null &&
    maxMemoryBytes !== null &&
    `${percent(memoryBytes / maxMemoryBytes)} of ${amount(maxMemoryBytes, 'bytes')}`;
  const reads = usage.hitRate === null ? 'no steady reads' : `of ${amount(lookups, 'count')} reads/s`;
  return [
    ['Operations', amount(operations, 'per-second'), operations !== null && 'in the last minute'],
    ['Memory', amount(memoryBytes, 'bytes'), limit],
    ['Keys', amount(keys, 'count'), !!keys && expiringKeys !== null && `${percent(expiringKeys / keys)} expire`],
    ['Hit rate', amount(usage.hitRate, 'share'), lookups !== null && reads],
    ['Clients', amount(usage.clients, 'count'), !!blockedClients && `${amount(blockedClients, 'count')} blocked`],
    [
      'Network out',
      amount(usage.bytesOutPerSecond, 'bytes-per-second'),
      received !== null && `${amount(received, 'bytes-per-second')} in`,
    ],
  ];
}
