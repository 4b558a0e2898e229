import type { Alerts } from '../../../../rediscue/src/watch/alerts/contract.ts';
import { time } from '../../parts/time.ts';
import { HoldForm } from './hold-form.tsx';

interface PausesAndSilences {
  alerts: Alerts;
  change: (path: string, fields: Record<string, string | null>) => void;
}

/** The active pauses and silences, and forms to add one. */
export const PausesAndSilences = ({
  alerts: { pauses, silences, groups, rules, runsPaused, hasAutomaticRuns },
  change,
}: PausesAndSilences) => (
  <section aria-labelledby="held">
    <h2 id="held">Paused and silenced</h2>
    {pauses.length + silences.length === 0 && runsPaused === null && <p class="dim">Nothing</p>}
    <ul class="rows">
      {pauses.map(({ group, ...pause }) => (
        <Row
          key={`pause ${group}`}
          says={`${group ?? 'Everything'} is paused`}
          {...pause}
          onEnd={() => change('pauses/end', { group })}
        />
      ))}
      {runsPaused !== null && (
        <Row says="Automatic runs are paused" {...runsPaused} onEnd={() => change('pauses/end', { only: 'runs' })} />
      )}
      {silences.map(({ id, says, ...silence }) => (
        <Row
          key={id ?? says}
          says={says}
          {...silence}
          onEnd={id === null ? null : () => change(`silences/${id}/end`, {})}
        />
      ))}
    </ul>
    <HoldForm name="Pause alerts and automatic runs" onSend={(fields) => change('pauses', fields)}>
      <Groups groups={groups} />
    </HoldForm>
    {hasAutomaticRuns && (
      <HoldForm name="Pause only automatic runs" onSend={(fields) => change('pauses', { ...fields, only: 'runs' })} />
    )}
    <HoldForm name="Silence a rule" onSend={(fields) => change('silences', fields)}>
      <label>
        Rule
        <select name="rule">
          {Object.values(rules)
            .flat()
            .map(({ id, says }) => (
              <option key={id} value={id}>
                {says}
              </option>
            ))}
        </select>
      </label>
      <Groups groups={groups} />
    </HoldForm>
  </section>
);

interface Row {
  says: string;
  until: string;
  by: string | null;
  reason: string | null;
  onEnd: (() => void) | null;
}

const Row = ({ says, until, by, reason, onEnd }: Row) => (
  <li>
    <p>
      {says}
      <br />
      <small>
        until {time(until)}
        {by !== null && `, by ${by}`}
        {reason !== null && `: ${reason}`}
      </small>
    </p>
    {onEnd !== null && (
      <span class="r">
        <button type="button" class="btn small" aria-label={`End: ${says}`} onClick={onEnd}>
          End
        </button>
      </span>
    )}
  </li>
);

const Groups = ({ groups }: { groups: readonly string[] }) => (
  <label>
    Of
    <select name="group">
      <option value="">Everything</option>
      {groups.map((group) => (
        <option key={group} value={group}>
          {group}
        </option>
      ))}
    </select>
  </label>
);
