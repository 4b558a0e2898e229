import { useState } from 'preact/hooks';
import type { IncidentReport } from '../../../../rediscue/src/watch/reports/contract.ts';
import { ask } from '../../live/source.ts';
import { AgentText } from '../../parts/agent-text.tsx';
import { Copy } from '../../parts/copy.tsx';
import { date, time } from '../../parts/time.ts';

interface ReportProps {
  report: IncidentReport;
  /** Asks for it again. */
  onChange: () => void;
}

/** An incident's report and its follow-up tasks. */
export const Report = ({ report, onChange }: ReportProps) => (
  <section class="panel report" aria-labelledby="report">
    <div class="head">
      <h2 id="report">Report</h2>
      <span class="r">{report.writtenAt === null ? 'So far' : `Written ${time(report.writtenAt)}`}</span>
    </div>
    {report.sections.map(({ title, lines }) => (
      <div key={title}>
        <h3>{title}</h3>
        {lines.map((line, index) => (
          <p key={`${index} ${line}`}>
            <AgentText text={line} isExact />
          </p>
        ))}
      </div>
    ))}
    {report.followUps.length > 0 && <FollowUps report={report} onChange={onChange} />}
    <div class="acts">
      <Copy text={report.markdown} isSmall={false} name="Copy as Markdown" />
      {report.exported.filter(isWebAddress).map((url) => (
        <a key={url} href={url} rel="noreferrer">
          {issueOf(url)}
        </a>
      ))}
    </div>
  </section>
);

/** Another program says where it is: anything else could run as a script. */
const isWebAddress = (url: string): boolean => /^https?:\/\/[^\s/]/.test(url);

/** `Issue 12` */
const issueOf = (url: string): string => `Issue ${/\d+$/.exec(url)?.[0] ?? ''}`;

function FollowUps({ report: { incident, followUps }, onChange }: ReportProps) {
  const [problem, setProblem] = useState<string | null>(null);
  const tick = async (number: number, isDone: boolean) => {
    setProblem(null);
    const path = `incidents/${encodeURIComponent(incident)}/follow-ups/${number}/${isDone ? 'done' : 'reopen'}`;
    await ask(path, 'POST').catch((error: Error) => setProblem(error.message));
    onChange();
  };
  return (
    <div>
      <h3>Follow-up</h3>
      <ul class="todo">
        {followUps.map(({ number, what, command, who, due, isOverdue, done, doneBy }) => (
          <li key={number}>
            <label>
              <input
                type="checkbox"
                checked={done !== null}
                onChange={({ currentTarget }) => void tick(number, currentTarget.checked)}
              />
              <span>
                <AgentText text={what} />
              </span>
            </label>
            {command !== null && done === null && <code>{command}</code>}
            <small class={isOverdue ? 'w' : undefined}>
              {done === null
                ? `${who === null ? '' : `${who}, `}${isOverdue ? 'was due' : 'until'} ${date(due)}`
                : `Done by ${doneBy}`}
            </small>
          </li>
        ))}
      </ul>
      <p aria-live="polite">{problem}</p>
    </div>
  );
}
