import '../../parts/filter.css';
import './logs.css';
import { useEffect, useRef } from 'preact/hooks';
import type { LogLines } from '../../../../rediscue/src/watch/logs/contract.ts';
import { cursorAt } from '../../charts/cursor.ts';
import { overview } from '../../live/overview.ts';
import { useDocument } from '../../live/use-document.ts';
import { Filter } from '../../parts/filter.tsx';
import { useLast } from '../../parts/last.ts';
import { Page } from '../../parts/loaded.tsx';
import { asSearch, useQuery } from '../../parts/query.ts';
import { date, second, time } from '../../parts/time.ts';

/** The search waits this long after a keystroke, so that not every letter sends a request. */
const typingMs = 250;

/** Lines of the logs of servers and applications, by words, cause and time. */
export function LogsPage() {
  const { query, change } = useQuery(['text', 'cause', 'group', 'from', 'to']);
  const loaded = useLast(useDocument<LogLines>(`logs${asSearch(query.value)}`, 5_000));
  const { text = '', cause = '', from = '', to = '' } = query.value;
  return (
    <Page loaded={loaded}>
      {({ lines, causes, sources, hasMore }) => (
        <div class="wrap">
          <div class="page">
            <h1>Logs</h1>
            <p class="lead">
              {sources.length === 0 ? 'No log was found that can be read here.' : <Sources sources={sources} />}
            </p>
            <search class="filters sec">
              <SearchField value={text} onChange={(value) => change({ text: value })} />
              <Filter
                label="Cause"
                all="All lines"
                value={cause}
                choices={causes.map(({ code, count }) => ({ value: code, count }))}
                onChange={(value) => change({ cause: value })}
              />
              {(from !== '' || to !== '') && (
                <button type="button" class="btn" onClick={() => change({ from: '', to: '' })}>
                  {[from && `From ${time(from)}`, to && `until ${time(to)}`].filter(Boolean).join(' ')} ×
                </button>
              )}
            </search>
            <p class="sr" aria-live="polite">
              {lines.length} lines
            </p>
            {lines.length === 0 ? (
              <p class="dim">No line fits.</p>
            ) : (
              <ol class="rows lines">
                {lines.map((line, index) => (
                  <Line key={`${line.at} ${line.source} ${index}`} line={line} before={lines[index - 1]} />
                ))}
              </ol>
            )}
            {hasMore && (
              <button type="button" class="btn" onClick={() => change({ to: lines.at(-1)?.at ?? '' })}>
                Older lines
              </button>
            )}
          </div>
        </div>
      )}
    </Page>
  );
}

function SearchField({ value, onChange }: { value: string; onChange: (value: string) => void }) {
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  return (
    <label class="wide">
      <span class="sr">Words</span>
      <input
        type="search"
        placeholder="Search, for example: refused"
        defaultValue={value}
        onInput={({ currentTarget }) => {
          clearTimeout(timer.current);
          timer.current = setTimeout(() => onChange(currentTarget.value.trim()), typingMs);
        }}
      />
    </label>
  );
}

const Sources = ({ sources }: Pick<LogLines, 'sources'>) => {
  const failing = sources.filter(({ problem }) => problem !== null);
  return (
    <>
      Last 7 days of {sources.length === 1 ? sources[0]?.name : `${sources.length} logs`}.
      {failing.map(({ name, problem }) => (
        <span key={name} class="w">
          {' '}
          Can't read {name}: {problem}.
        </span>
      ))}
    </>
  );
};

type LogLine = LogLines['lines'][number];

function Line({ line, before }: { line: LogLine; before: LogLine | undefined }) {
  const { until, count, source, cause, text, instance } = line;
  // An application's failure shows in the charts of its server.
  const server = instance ?? overview.value?.servers[0]?.instance;
  const isNewDay = before === undefined || date(before.until) !== date(until);
  const shown = <time dateTime={until}>{second(until)}</time>;
  return (
    <>
      {isNewDay && <li class="day">{date(until)}</li>}
      <li>
        {server === undefined ? (
          shown
        ) : (
          <a
            href={`/servers/${encodeURIComponent(server)}`}
            title="Show this time in the charts"
            onClick={() => {
              cursorAt.value = Date.parse(until);
            }}
          >
            {shown}
          </a>
        )}
        <span class="source">{source}</span>
        <div>
          <code class={cause === null ? undefined : 'known'}>{text}</code>
          {(cause !== null || count > 1) && (
            <small>{[cause, count > 1 && `${count.toLocaleString('en-US')} times`].filter(Boolean).join(' · ')}</small>
          )}
        </div>
      </li>
    </>
  );
}
