import type { Overview } from '../../../../rediscue/src/watch/overview/contract.ts';
import { AgentText } from '../../parts/agent-text.tsx';
import { Commands } from '../../parts/commands.tsx';
import { Long } from '../../parts/long.tsx';

const shownLines = 3;

/** What the servers refused, lost or held up. */
export function Harm({ seen: { harm = [] } }: { seen: Overview }) {
  if (harm.length === 0) return null;
  const lines = harm.map(({ says, next }) => (
    <li key={says}>
      <Long tag="p" lines={5}>
        <AgentText text={next === null ? says : `${says} ${next.title}${next.command === null ? '.' : ':'}`} />
      </Long>
      {next?.command && <Commands lines={[next.command]} />}
    </li>
  ));
  return (
    <section class="sec harm" aria-labelledby="harm">
      <div class="head">
        <h2 id="harm">What happened</h2>
        <span class="faint">as of the last diagnosis</span>
      </div>
      <ul class="rows">{lines.slice(0, shownLines)}</ul>
      {lines.length > shownLines && (
        <details>
          <summary>{lines.length - shownLines} more</summary>
          <ul class="rows">{lines.slice(shownLines)}</ul>
        </details>
      )}
    </section>
  );
}
