import type { Overview } from '../../../../rediscue/src/watch/overview/contract.ts';
import { Charts } from '../../charts/charts.tsx';
import { beats, isLost, now, shownAt } from '../../live/overview.ts';
import { AgentText } from '../../parts/agent-text.tsx';
import { StateIcon, tones } from '../../parts/icon.tsx';
import { date, duration, second, time } from '../../parts/time.ts';
import { Happened } from './happened.tsx';
import { Harm } from './harm.tsx';
import { Pauses } from './problem-view.tsx';
import { Groups, Numbers, useSummary } from './summary.tsx';
import { Traffic } from './traffic.tsx';

/** Nothing is wrong, or nothing could be checked: to be read from two metres. */
export function Healthy({ seen }: { seen: Overview }) {
  const { state, sentence, lead, since } = seen;
  const chosen = useSummary(null);
  const live = since === null ? 'Checked now' : `No outage for ${duration(shownAt.value - Date.parse(since))}`;
  const calm = isLost.value ? `Last checked at ${second(shownAt.value)}` : live;
  return (
    <main>
      <div class={state === 'healthy' ? undefined : `band is-${state}`}>
        <div class="wrap wall">
          <div class="glance">
            <div>
              <p class={`state ${tones[state]}`}>
                <StateIcon state={state} isSpoken={false} />
                {state === 'healthy' ? calm : 'Not known'}
              </p>
              <h1>{sentence}</h1>
              {lead !== null && (
                <p class="lead">
                  <AgentText text={lead} />
                </p>
              )}
            </div>
            <Pulse />
          </div>
        </div>
      </div>
      <div class="wrap">
        <Pauses pauses={seen.pauses} />
        <Harm seen={seen} />
        <Groups {...chosen} />
        <Numbers summary={chosen.summary} />
        <Traffic summary={chosen.summary} />
        <section class="sec" aria-label="Charts">
          <Charts {...(chosen.group !== undefined && { group: chosen.group })} />
        </section>
        <div class="cols three sec">
          <Servers servers={seen.servers} />
          <Coming coming={seen.coming} />
          <Happened title="Since yesterday" seen={seen} />
        </div>
      </div>
    </main>
  );
}

/** One bar a second: if they stop, the page is not live. */
function Pulse() {
  const last = beats.value.at(-1);
  const highest = Math.max(1, ...beats.value.map(({ slowestMs }) => slowestMs ?? 0));
  return (
    <div class="beat">
      <div class="pulse" aria-hidden="true">
        {beats.value.map(({ at, slowestMs }) => (
          <i
            key={at}
            class={slowestMs === null ? 'f' : undefined}
            style={slowestMs === null ? undefined : { height: `${6 + (20 * slowestMs) / highest}px` }}
          />
        ))}
      </div>
      <p class="faint">
        {last &&
          (last.slowestMs === null ? 'A server gives no answer' : `Slowest answer: ${last.slowestMs.toFixed(1)} ms`)}
      </p>
    </div>
  );
}

const Servers = ({ servers }: Pick<Overview, 'servers'>) => (
  <section aria-labelledby="servers">
    <h2 id="servers">Servers</h2>
    <ul class="rows">
      {servers.map(({ instance, role, state, says }) => (
        <li key={instance}>
          <StateIcon state={state} />
          <p>
            {role === 'primary' || role === 'replica' ? (
              <>
                <a href={`/servers/${encodeURIComponent(instance)}`}>{instance}</a> <span class="dim">{role}</span>
              </>
            ) : (
              <a href="/servers">{instance}</a>
            )}
          </p>
          <span class="r">{says}</span>
        </li>
      ))}
    </ul>
  </section>
);

const dayMs = 86_400_000;
/** `04:00` within a day, `3 Feb` later. */
const when = (at: string): string => (Date.parse(at) - now.value < dayMs ? time(at).slice(-5) : date(at));

const Coming = ({ coming }: Pick<Overview, 'coming'>) => (
  <section aria-labelledby="coming">
    <h2 id="coming">{coming.some(({ at }) => at === null) ? 'To plan for' : 'Coming up'}</h2>
    <ul class="rows wide">
      {coming.map(({ at, says }) => (
        <li key={says}>
          {at === null ? <StateIcon state="risk" /> : <span class="when">{when(at)}</span>}
          <p>{says}</p>
        </li>
      ))}
      {coming.length === 0 && (
        <li>
          <p class="dim">Nothing is scheduled.</p>
        </li>
      )}
    </ul>
  </section>
);
