import type { Overview } from '../../../../rediscue/src/watch/overview/contract.ts';
import { AgentText } from '../../parts/agent-text.tsx';
import { Commands } from '../../parts/commands.tsx';
import { Long } from '../../parts/long.tsx';

type NextStep = NonNullable<Overview['others'][number]['next']>;

/** The first step: with a plan if a runbook does it, and by hand. */
export function Next({ next: { title, notes, runbook, target, values, commands, commandNotes } }: { next: NextStep }) {
  const query = String(new URLSearchParams({ ...values, ...(target !== null && { target }) }));
  const about = query === '' ? '' : `?${query}`;
  const byHand = commands.length > 0 && <Commands lines={commands} />;
  return (
    <div>
      <div class="say">
        <Long tag="strong" lines={3}>
          <AgentText text={title} />
        </Long>
        {notes.length > 0 && (
          <Long class="dim" lines={6}>
            {notes.map((note) => (
              <p key={note}>
                <AgentText text={note} />
              </p>
            ))}
          </Long>
        )}
        {runbook === null || !byHand ? (
          byHand
        ) : (
          <details>
            <summary>By hand</summary>
            {commandNotes?.map((note) => (
              <p key={note} class="dim">
                {note}
              </p>
            ))}
            {byHand}
          </details>
        )}
      </div>
      {runbook !== null && (
        <a class="btn main" href={`/runbooks/${encodeURIComponent(runbook)}${about}`}>
          Review the plan
        </a>
      )}
    </div>
  );
}
