import '../../parts/filter.css';
import './incidents.css';
import type { IncidentHistory } from '../../../../rediscue/src/watch/history/contract.ts';
import { now } from '../../live/overview.ts';
import { useDocument } from '../../live/use-document.ts';
import { AgentText } from '../../parts/agent-text.tsx';
import { Filter } from '../../parts/filter.tsx';
import { Headline } from '../../parts/headline.tsx';
import { StateIcon } from '../../parts/icon.tsx';
import { useLast } from '../../parts/last.ts';
import { Page } from '../../parts/loaded.tsx';
import { asSearch, useQuery } from '../../parts/query.ts';
import { duration, time } from '../../parts/time.ts';

/** The incidents of the last 90 days. */
export function IncidentsPage() {
  const { query, change } = useQuery(['cause', 'group']);
  const loaded = useLast(useDocument<IncidentHistory>(`history${asSearch(query.value)}`));
  return (
    <Page loaded={loaded}>
      {({ state, sentence, lead, incidents, causes, groups, deployments }) => (
        <>
          <Headline state={state} about="Incidents" sentence={sentence} lead={lead} />
          <div class="wrap">
            <div class="sec">
              {causes.length + groups.length > 0 && (
                <div class="filters">
                  <Filter
                    label="Cause"
                    all="All causes"
                    value={query.value.cause ?? ''}
                    choices={causes}
                    onChange={(value) => change({ cause: value })}
                  />
                  <Filter
                    label="Server"
                    all="All servers"
                    value={query.value.group ?? ''}
                    choices={groups}
                    onChange={(value) => change({ group: value })}
                  />
                </div>
              )}
              {incidents.length > 0 && <List incidents={incidents} />}
            </div>
            {deployments.length > 0 && <Deployments deployments={deployments} />}
          </div>
        </>
      )}
    </Page>
  );
}

const Deployments = ({ deployments }: Pick<IncidentHistory, 'deployments'>) => (
  <section class="sec" aria-labelledby="deployments">
    <h2 id="deployments">Deployments</h2>
    <ul class="rows dated">
      {deployments.map(({ at, says, more }) => (
        <li key={`${at} ${says}`}>
          <time dateTime={at}>{time(at)}</time>
          <p>
            {says}
            {more !== null && (
              <>
                <br />
                <small>{more}</small>
              </>
            )}
          </p>
        </li>
      ))}
    </ul>
  </section>
);

const List = ({ incidents }: Pick<IncidentHistory, 'incidents'>) => (
  <table class="incidents">
    <thead>
      <tr>
        <th>Began</th>
        <th>What was wrong</th>
        <th class="opt">Server</th>
        <th class="n">Lasted</th>
      </tr>
    </thead>
    <tbody>
      {incidents.map(({ id, state, sentence, opened, resolved, acknowledged, cause, group, isOutage }) => (
        <tr key={id}>
          <td class="nb">
            <time dateTime={opened}>{time(opened)}</time>
          </td>
          <td>
            <div class="what">
              <StateIcon state={state} />
              <div>
                <a href={`/incidents/${encodeURIComponent(id)}`}>
                  <AgentText text={sentence} />
                </a>
                <small>
                  {[
                    isOutage ? 'Outage' : 'Warning',
                    cause,
                    resolved === null && acknowledged !== null && 'acknowledged',
                    resolved === null && state === 'healthy' && 'the problem has ended',
                  ]
                    .filter(Boolean)
                    .join(' · ')}
                </small>
              </div>
            </div>
          </td>
          <td class="opt">{group}</td>
          <td class="n">
            {resolved === null
              ? `open, ${duration(now.value - Date.parse(opened))}`
              : duration(Date.parse(resolved) - Date.parse(opened))}
          </td>
        </tr>
      ))}
    </tbody>
  </table>
);
