import './incidents.css';
import { useState } from 'preact/hooks';
import { showsValue } from '../../../../rediscue/src/common/text/shown-value.ts';
import type { IncidentStory } from '../../../../rediscue/src/watch/history/contract.ts';
import type { IncidentReport } from '../../../../rediscue/src/watch/reports/contract.ts';
import { now } from '../../live/overview.ts';
import { ask } from '../../live/source.ts';
import { useDocument } from '../../live/use-document.ts';
import { AgentText } from '../../parts/agent-text.tsx';
import { Headline } from '../../parts/headline.tsx';
import { Page } from '../../parts/loaded.tsx';
import { Long } from '../../parts/long.tsx';
import { asSearch } from '../../parts/query.ts';
import { duration, second, time } from '../../parts/time.ts';
import { Report } from './report.tsx';

interface AcknowledgeProps {
  id: string;
  acknowledged: string | null;
  onDone: () => void;
}

/** Acknowledges an incident: reminders stop, and it stays open. */
function Acknowledge({ id, acknowledged, onDone }: AcknowledgeProps) {
  const [problem, setProblem] = useState<string | null>(null);
  const [isAsked, setAsked] = useState(false);
  const acknowledge = async () => {
    setAsked(true);
    setProblem(null);
    await ask(`incidents/${encodeURIComponent(id)}/acknowledge`, 'POST').then(onDone, (error: Error) =>
      setProblem(error.message),
    );
    setAsked(false);
  };
  const says = acknowledged === null ? 'Nobody has acknowledged it yet.' : `Acknowledged at ${time(acknowledged)}.`;
  return (
    <div>
      <p class="say dim" aria-live="polite">
        {problem ?? says}
      </p>
      {acknowledged === null && (
        <button type="button" class="btn" disabled={isAsked} onClick={() => void acknowledge()}>
          Acknowledge
        </button>
      )}
    </div>
  );
}

/** Adds a note. It becomes a line of the timeline, or goes below the report if the incident is over. */
function Note({ incident, onDone }: { incident: string; onDone: () => void }) {
  const [problem, setProblem] = useState<string | null>(null);
  const add = async (form: HTMLFormElement) => {
    const what = String(new FormData(form).get('what')).trim();
    if (what === '') return;
    setProblem(null);
    await ask('events', 'POST', { kind: 'note', what, incident }).then(
      () => {
        form.reset();
        onDone();
      },
      (error: Error) => setProblem(error.message),
    );
  };
  return (
    <form
      class="note"
      onSubmit={(event) => {
        event.preventDefault();
        void add(event.currentTarget);
      }}
    >
      <label class="sr" for="note">
        Add what only you know
      </label>
      <input id="note" name="what" maxLength={2_000} placeholder="Add what only you know" autocomplete="off" />
      <button type="submit" class="btn">
        Add
      </button>
      <p aria-live="polite">{problem}</p>
    </form>
  );
}

/** One incident from its first symptom to its end. Messages link here. */
export function IncidentPage({ id = '' }: Record<string, string>) {
  const loaded = useDocument<IncidentStory>(`incidents/${encodeURIComponent(id)}/story`, 5_000);
  const report = useDocument<IncidentReport>(`incidents/${encodeURIComponent(id)}/report`, 5_000);
  // Otherwise the headline would change in front of the reader.
  const isWhole = report.document !== null || report.problem !== null;
  const again = () => {
    loaded.again();
    report.again();
  };
  return (
    <Page loaded={isWhole ? loaded : { ...loaded, document: null }}>
      {(story) => (
        <>
          <Headline state={story.state} about={aboutOf(story)} {...headingOf(story, report.document)}>
            {story.resolved === null && (
              <div class="next narrow">
                {story.next !== null && <Next text={story.next} isCommand={story.next === story.nextCommand} />}
                <Acknowledge id={story.id} acknowledged={story.acknowledged} onDone={loaded.again} />
              </div>
            )}
          </Headline>
          <div class="wrap">
            <div class="cols half sec">
              <div>
                <Timeline moments={story.timeline} />
                <Note incident={story.id} onDone={again} />
              </div>
              <div class="stack">
                {report.document !== null && <Report report={report.document} onChange={again} />}
                <Notified story={story} />
                <Facts story={story} />
              </div>
            </div>
          </div>
        </>
      )}
    </Page>
  );
}

/** The headline of a resolved incident says who was affected. That of an open one gives its cause. */
const headingOf = (
  { sentence, lead }: Pick<IncidentStory, 'sentence' | 'lead'>,
  report: IncidentReport | null,
): Pick<IncidentStory, 'sentence' | 'lead'> =>
  report === null || report.writtenAt === null || showsValue(sentence, report.title)
    ? { sentence, lead }
    : { sentence: report.title, lead: sentence };

const aboutOf = ({ id, opened, resolved }: IncidentStory): string =>
  resolved === null
    ? `Incident ${id}, open for ${duration(now.value - Date.parse(opened))}`
    : `Incident ${id}, resolved ${time(resolved)}`;

const Next = ({ text, isCommand }: { text: string; isCommand: boolean }) => (
  <div>
    <div class="say">
      <span class="dim">Next step</span>
      <Long tag="strong" lines={5}>
        {isCommand ? <code>{text}</code> : <AgentText text={text} />}
      </Long>
    </div>
  </div>
);

const tones = { bad: 'hot', good: 'good' };

const Timeline = ({ moments }: { moments: IncidentStory['timeline'] }) => (
  <section aria-labelledby="timeline">
    <h2 id="timeline">Timeline</h2>
    <ol class="rows moments">
      {moments.map(({ at, says, more, tone }, index) => (
        <li key={`${at} ${index}`} class={tone === null ? undefined : tones[tone]}>
          <time dateTime={at} title={time(at)}>
            {second(at)}
          </time>
          <p>
            {tone === null ? (
              <AgentText text={says} />
            ) : (
              <b>
                <AgentText text={says} />
              </b>
            )}
            {more !== null && <small> {more}</small>}
          </p>
        </li>
      ))}
    </ol>
  </section>
);

const Notified = ({ story: { notified, notNotified, nextPerson } }: { story: IncidentStory }) => (
  <section aria-labelledby="notified">
    <h2 id="notified">Who was notified</h2>
    <ul class="rows">
      {notified.map(({ at, channel, person, says }) => (
        <li key={`${at} ${channel} ${says}`}>
          <time dateTime={at}>{time(at)}</time>
          <p>
            {person ?? channel}
            {person != null && <small> {channel}</small>}
          </p>
          <span class="r">{says}</span>
        </li>
      ))}
      {nextPerson != null && (
        <li>
          <p class="dim">
            <AgentText text={nextPerson} />
          </p>
        </li>
      )}
      {notNotified !== null && (
        <li>
          <p>
            <AgentText text={notNotified} />
          </p>
        </li>
      )}
    </ul>
  </section>
);

/** From a minute before it began. */
const logsOf = (opened: string, resolved: string | null): string => {
  const from = new Date(Date.parse(opened) - 60_000).toISOString();
  return `/logs${asSearch({ from, to: resolved ?? '' })}`;
};

const Facts = ({
  story: { group, cause, measured, affected, waiting, opened, resolved },
}: {
  story: IncidentStory;
}) => (
  <section aria-labelledby="facts">
    <h2 id="facts">Details</h2>
    <dl class="facts">
      {group !== null && (
        <>
          <dt>Server</dt>
          <dd>{group}</dd>
        </>
      )}
      {measured !== null && (
        <>
          <dt>Value</dt>
          <dd>{measured}</dd>
        </>
      )}
      {affected.length > 0 && (
        <>
          <dt>Affected</dt>
          <dd>{affected.join(', ')}</dd>
        </>
      )}
      {waiting.length > 0 && (
        <>
          <dt>Waiting</dt>
          <dd>{waiting.join(', ')}</dd>
        </>
      )}
      {cause !== null && (
        <>
          <dt>Cause</dt>
          <dd>
            <code>rediscue explain {cause}</code>
          </dd>
        </>
      )}
      <dt>Logs</dt>
      <dd>
        <a href={logsOf(opened, resolved)}>Lines of that time</a>
      </dd>
    </dl>
  </section>
);
