import './now.css';
import type { Overview } from '../../../../rediscue/src/watch/overview/contract.ts';
import { isLost, overview } from '../../live/overview.ts';
import { AgentText } from '../../parts/agent-text.tsx';
import { Copy } from '../../parts/copy.tsx';
import { Healthy } from './healthy.tsx';
import { ProblemView } from './problem-view.tsx';

const ways = [
  ['Redis runs somewhere', 'Write its URL into .env, as the application reads it.', 'REDIS_URL=redis://127.0.0.1:6379'],
  ['No Redis yet?', 'Start one for this project. It restarts and fails over by itself.', 'rediscue up'],
  ['Several of them?', 'List them in rediscue.yaml.', 'rediscue init'],
] as const;

/** Nothing is watched yet. The agent looks again by itself, so there is no button to press afterwards. */
const FirstStart = ({ seen }: { seen: Overview }) => (
  <main class="wrap first">
    <h1>{seen.sentence}</h1>
    {seen.lead !== null && (
      <p class="lead">
        <AgentText text={seen.lead} />
      </p>
    )}
    <ul class="rows or">
      {ways.map(([title, says, command]) => (
        <li key={title}>
          <p>
            <b>{title}</b>
            <br />
            <small>{says}</small>
          </p>
          <span class="r">
            <code>{command}</code> <Copy text={command} />
          </span>
        </li>
      ))}
    </ul>
    <p class="dim">This page goes on by itself as soon as a Redis is found.</p>
  </main>
);

/** The answer first: what is broken, since when, and the next step. */
export function NowPage() {
  const seen = overview.value;
  if (seen === null)
    return (
      <main class="wrap page" aria-busy={!isLost.value}>
        {isLost.value && <h1>Waiting for the agent</h1>}
      </main>
    );
  if (seen.first !== null) return <ProblemView seen={seen} first={seen.first} />;
  if (seen.agent.servers === 0) return <FirstStart seen={seen} />;
  return <Healthy seen={seen} />;
}
