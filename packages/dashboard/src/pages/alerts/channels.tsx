import { useSignal } from '@preact/signals';
import type { Alerts } from '../../../../rediscue/src/watch/alerts/contract.ts';
import { ask } from '../../live/source.ts';
import { StateIcon } from '../../parts/icon.tsx';
import { time } from '../../parts/time.ts';

interface ChannelTestResults {
  channels: { name: string; isAccepted: boolean; why: string | null }[];
}

export const Channels = ({ channels }: Pick<Alerts, 'channels'>) => (
  <section aria-labelledby="channels">
    <h2 id="channels">Channels</h2>
    {channels.length === 0 && <p class="dim">None</p>}
    <ul class="rows">
      {channels.map((channel) => (
        <Row key={channel.name} channel={channel} />
      ))}
    </ul>
  </section>
);

function Row({ channel: { name, state, says, lastSentAt } }: { channel: Alerts['channels'][number] }) {
  const result = useSignal<string | null>(null);
  const test = async () => {
    result.value = 'Sending';
    result.value = await ask<ChannelTestResults>('channels/test', 'POST', { channel: name }).then(
      ({ channels: [tested] }) => tested?.why ?? 'Accepted. Did it arrive?',
      (error: Error) => error.message,
    );
  };
  return (
    <li>
      <StateIcon state={state} />
      <p>
        {name}
        <br />
        <small aria-live="polite">
          {result.value ?? says ?? (lastSentAt === null ? 'No message yet' : `Last message: ${time(lastSentAt)}`)}
        </small>
      </p>
      <span class="r">
        <button type="button" class="btn small" aria-label={`Send a test to ${name}`} onClick={test}>
          Send a test
        </button>
      </span>
    </li>
  );
}
