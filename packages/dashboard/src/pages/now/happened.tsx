import type { Overview } from '../../../../rediscue/src/watch/overview/contract.ts';
import { AgentText } from '../../parts/agent-text.tsx';
import { time } from '../../parts/time.ts';

/** What changed, and what did not. */
export const Happened = ({ title, seen }: { title: string; seen: Pick<Overview, 'changed' | 'unchanged'> }) => (
  <section aria-labelledby="changed">
    <h2 id="changed">{title}</h2>
    <ul class="rows">
      {seen.changed.map(({ at, says, more, isJustBefore }) => (
        <li key={`${at} ${says}`}>
          <time dateTime={at}>{time(at)}</time>
          <p>
            {isJustBefore ? (
              <b>
                <AgentText text={says} />
              </b>
            ) : (
              <AgentText text={says} />
            )}
            {(more !== null || isJustBefore) && (
              <>
                <br />
                <small>{[more, isJustBefore && 'Check this first'].filter(Boolean).join('. ')}</small>
              </>
            )}
          </p>
        </li>
      ))}
      {seen.unchanged !== null && (
        <li>
          {seen.changed.length > 0 && <span class="when" />}
          <p class="dim">
            <AgentText text={seen.unchanged} />
          </p>
        </li>
      )}
      {seen.changed.length === 0 && seen.unchanged === null && (
        <li>
          <p class="dim">No change was seen.</p>
        </li>
      )}
    </ul>
  </section>
);
