import './groups.css';
import type { Group, GroupServer, Opinion } from '../../../../rediscue/src/watch/groups/contract.ts';
import { now } from '../../live/overview.ts';
import { useDocument } from '../../live/use-document.ts';
import { Headline } from '../../parts/headline.tsx';
import { StateIcon, tones } from '../../parts/icon.tsx';
import { Page } from '../../parts/loaded.tsx';
import { time } from '../../parts/time.ts';

/** Shows which server each party takes for the primary. */
export function GroupPage({ group = '' }: Record<string, string>) {
  return (
    <Page loaded={useDocument<Group>(`groups/${encodeURIComponent(group)}`)}>
      {(document) => <Content {...document} />}
    </Page>
  );
}

function Content({ name, state, sentence, lead, opinions, servers, cluster, others }: Group) {
  return (
    <>
      <Headline state={state} about={name} sentence={sentence} lead={lead} />
      <div class="wrap parts">
        {servers.length > 0 && (
          <section>
            <h2>Who uses which server as the primary</h2>
            <Wires opinions={opinions} servers={servers} />
          </section>
        )}
        {cluster !== null && <Slots cluster={cluster} />}
        {others.length > 0 && (
          <section>
            <h2>Problems in this group</h2>
            <ul class="rows">
              {others.map((other) => (
                <li key={other.says}>
                  <StateIcon state={other.state} />
                  <p>{other.says}</p>
                </li>
              ))}
            </ul>
          </section>
        )}
      </div>
    </>
  );
}

const rowHeight = 56;
const minServerHeight = 96;

/** One wire for each opinion. On a phone there are none, and the list alone says the same. */
function Wires({ opinions, servers }: Pick<Group, 'opinions' | 'servers'>) {
  const height = Math.max(rowHeight * opinions.length, minServerHeight * servers.length);
  const [row, box] = [height / Math.max(1, opinions.length), height / servers.length];
  const wires = opinions.flatMap(({ who, believes, isOdd, state }, index) => {
    const to = servers.findIndex(({ instance }) => instance === believes);
    const [start, end] = [(index + 0.5) * row, (to + 0.5) * box];
    return to < 0
      ? []
      : [{ key: who, class: isOdd ? tones[state] : '', d: `M0 ${start}C50 ${start} 50 ${end} 100 ${end}` }];
  });
  return (
    <div class="map" style={{ '--row': `${row}px`, '--box': `${box}px` }}>
      <ul class="who">
        {opinions.map((opinion) => (
          <Who key={`${opinion.kind} ${opinion.who} ${opinion.believes}`} {...opinion} />
        ))}
      </ul>
      <svg class="wires" viewBox={`0 0 100 ${height}`} style={{ height }} preserveAspectRatio="none" aria-hidden="true">
        {wires.map((wire) => (
          <path {...wire} />
        ))}
      </svg>
      <ul class="srv">{servers.map(Server)}</ul>
    </div>
  );
}

const Who = ({ who, believes, isOdd, state, says }: Opinion) => (
  <li>
    <p>
      {isOdd ? <b>{who}</b> : who}
      <small>{says}</small>
    </p>
    <span class={isOdd ? tones[state] : 'dim'}>
      {(isOdd || believes === null) && <StateIcon state={state} />} {believes ?? 'no data'}
    </span>
  </li>
);

const Server = ({ instance, role, isPrimary, isWatched, state, says }: GroupServer) => (
  <li key={instance} class={isPrimary ? 'lead1' : ''}>
    <div>
      <b>{isWatched ? <a href={`/servers/${encodeURIComponent(instance)}`}>{instance}</a> : instance}</b>
      <span>{role ?? 'no data'}</span>
      <span>
        {state !== 'healthy' && <StateIcon state={state} />} {says}
      </span>
    </div>
  </li>
);

const Slots = ({ cluster: { at, parts, odd } }: { cluster: NonNullable<Group['cluster']> }) => (
  <section>
    <div class="head">
      <h2>Slots</h2>
      <span class="r">as of {time(at, now.value)}</span>
    </div>
    <table>
      <thead>
        <tr>
          <th>Slots</th>
          <th>Primary</th>
          <th class="opt">Replicas</th>
          <th>Now</th>
        </tr>
      </thead>
      <tbody>
        {parts.map(({ slots, count, primary, replicas, state, says }) => (
          <tr key={slots}>
            <td>
              {slots}
              <small>{count.toLocaleString('en')}</small>
            </td>
            <td>{primary === null ? 'none' : <ServerLink instance={primary} />}</td>
            <td class="opt">
              {replicas.map((instance) => (
                <div key={instance}>
                  <ServerLink instance={instance} />
                </div>
              ))}
            </td>
            <td>
              <StateIcon state={state} /> {says}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
    {odd.length > 0 && (
      <ul class="rows">
        {odd.map(({ who, says }) => (
          <li key={who}>
            <StateIcon state="risk" />
            <p>
              <ServerLink instance={who} /> {says}
            </p>
          </li>
        ))}
      </ul>
    )}
  </section>
);

const ServerLink = ({ instance }: { instance: string }) => (
  <a href={`/servers/${encodeURIComponent(instance)}`}>{instance}</a>
);
