import type { Overview } from '../../../../rediscue/src/watch/overview/contract.ts';
import { cursorAt } from '../../charts/cursor.ts';
import { AgentText } from '../../parts/agent-text.tsx';
import { second, time } from '../../parts/time.ts';

/** From what users notice to the root cause. A time moves the cursor of the charts. */
export const Chain = ({ links }: { links: Overview['chain'] }) => (
  <section aria-labelledby="why">
    <h2 id="why">Why</h2>
    <ol class="chain">
      {links.map(({ at, says, evidence, where, isRoot }) => (
        <li key={says} class={isRoot ? 'root' : undefined}>
          {at === null ? <span /> : <TimeButton at={at} />}
          <span class="dot" />
          <div>
            <b>
              {isRoot && says && 'Root cause: '}
              <AgentText text={says || 'The problem at the top is the root cause'} />
            </b>
            {evidence.map((text) => (
              <p key={text} class="ev">
                <AgentText text={text} />
              </p>
            ))}
            {where.map(({ file, line }) => (
              <p key={`${file}:${line}`} class="ev">
                See <code>{file}</code>
                {line !== undefined && `, line ${line}`}.
              </p>
            ))}
          </div>
        </li>
      ))}
    </ol>
  </section>
);

const TimeButton = ({ at }: { at: string }) => (
  <button
    type="button"
    class="at"
    title={`Show ${second(at)} in the charts`}
    onClick={() => {
      cursorAt.value = Date.parse(at);
    }}
  >
    {time(at)}
  </button>
);
