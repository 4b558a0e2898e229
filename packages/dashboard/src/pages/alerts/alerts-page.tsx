import './alerts.css';
import { useSignal } from '@preact/signals';
import type { Alerts } from '../../../../rediscue/src/watch/alerts/contract.ts';
import { ask } from '../../live/source.ts';
import { useDocument } from '../../live/use-document.ts';
import { AgentText } from '../../parts/agent-text.tsx';
import { StateIcon, tones } from '../../parts/icon.tsx';
import { Page } from '../../parts/loaded.tsx';
import { ProblemText } from '../../parts/problem.tsx';
import { Channels } from './channels.tsx';
import { PausesAndSilences } from './pauses-and-silences.tsx';

const titles = { page: 'Wakes somebody', ticket: 'Can wait for the morning', log: 'Only logged' } as const;
const firstShown = 5;

/** How far into the day it is, in percent. */
function share(time: string): number {
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  return (100 * (hours + minutes / 60)) / 24;
}

/** When messages are sent that can wait. */
function QuietHours({ quiet }: { quiet: NonNullable<Alerts['quietHours']> }) {
  const [start, end] = [share(quiet.to), share(quiet.from)];
  const bars =
    start < end
      ? [[start, end]]
      : [
          [0, end],
          [start, 100],
        ];
  return (
    <>
      <div class="hours" aria-hidden="true">
        <span>Urgent</span>
        <div>
          <i style="left:0;right:0" />
        </div>
        <span>Others</span>
        <div>
          {bars.map(([from = 0, to = 0]) => (
            <i key={from} style={`left:${from}%;right:${100 - to}%`} />
          ))}
        </div>
      </div>
      <p class="dim">
        Quiet from {quiet.from} to {quiet.to}
        {quiet.timeZone !== null && ` (${quiet.timeZone})`}
      </p>
    </>
  );
}

/** Who gets which alerts, and what holds them back. */
export function AlertsPage() {
  const loaded = useDocument<Alerts>('alerts');
  const refusal = useSignal<Error | null>(null);
  const change = async (path: string, fields: Record<string, string | null>) => {
    refusal.value = null;
    await ask(path, 'POST', fields).catch((error: Error) => {
      refusal.value = error;
    });
    loaded.again();
  };
  return (
    <Page loaded={loaded}>
      {(alerts) => (
        <div class="wrap">
          <div class="page">
            <p class={`state ${tones[alerts.state]}`}>
              <StateIcon state={alerts.state} isSpoken={false} />
              {alerts.about}
            </p>
            <h1>{alerts.sentence}</h1>
            <p class="lead">
              <AgentText text={alerts.lead} />
            </p>
            {refusal.value !== null && <ProblemText problem={refusal.value} />}
          </div>
          <div class="cols">
            <section aria-label="Rules">
              <table class="rules">
                {(['page', 'ticket', 'log'] as const).map((wake) => (
                  <Rules key={wake} title={titles[wake]} rules={alerts.rules[wake]} isFirst={wake === 'page'} />
                ))}
              </table>
            </section>
            <div class="stack">
              <PausesAndSilences alerts={alerts} change={change} />
              <Channels channels={alerts.channels} />
              {alerts.quietHours !== null && (
                <section aria-labelledby="quiet">
                  <h2 id="quiet">When it reaches you</h2>
                  <QuietHours quiet={alerts.quietHours} />
                </section>
              )}
            </div>
          </div>
        </div>
      )}
    </Page>
  );
}

function Rules({ title, rules, isFirst }: { title: string; rules: Alerts['rules']['page']; isFirst: boolean }) {
  const isOpen = useSignal(false);
  const shown = isOpen.value || rules.length <= firstShown + 1 ? rules : rules.slice(0, firstShown);
  if (rules.length === 0) return null;
  return (
    <>
      <thead>
        <tr>
          <th scope="col">{title}</th>
          <th scope="col" class="n">
            {isFirst ? 'Last 30 days' : <span class="sr">Last 30 days</span>}
          </th>
        </tr>
      </thead>
      <tbody>
        {shown.map(({ id, says, count }) => (
          <tr key={id}>
            <td>{says}</td>
            <td class={`n ${count === 0 ? 'dim' : ''}`}>{count}</td>
          </tr>
        ))}
        {shown.length < rules.length && (
          <tr>
            <td colSpan={2}>
              <button
                type="button"
                class="btn small"
                onClick={() => {
                  isOpen.value = true;
                }}
              >
                {rules.length - shown.length} more
              </button>
            </td>
          </tr>
        )}
      </tbody>
    </>
  );
}
