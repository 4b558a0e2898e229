import './lost.css';
import { useEffect, useState } from 'preact/hooks';
import { connect, heardAt, now, overview } from '../live/overview.ts';
import { Commands } from './commands.tsx';
import { StateIcon } from './icon.tsx';
import { duration, second, time } from './time.ts';

type Link = 'page' | 'login' | 'stream' | 'agent';

const hourMs = 3_600_000;

/** The agent no longer answers: how old the page below is, which link is broken, and what to do. */
export function ConnectionLost() {
  const last = overview.value;
  const host = last?.agent.host ?? location.hostname;
  const { headline, says, command } = advice[useBrokenLink()](host, last?.agent.command ?? 'rediscue watch');
  const ageMs = now.value - heardAt.value;
  const heardText = (ageMs < hourMs ? second : time)(heardAt.value);
  return (
    <section class="band is-unknown lost" aria-label="No live data">
      <div class="wrap">
        <div>
          <p class="state" role="alert">
            <StateIcon state="unknown" isSpoken={false} />
            {headline}
          </p>
          <p>
            {last !== null && (
              <>
                This is the state of <b>{heardText}</b>, {duration(ageMs)} ago.{' '}
              </>
            )}
            Redis itself may be fine. {says}
          </p>
          {command !== null && <Commands lines={[command]} />}
        </div>
        <button type="button" class="btn" onClick={connect}>
          Try now
        </button>
      </div>
    </section>
  );
}

interface Advice {
  headline: string;
  says: string;
  command: string | null;
}

const advice: Record<Link, (host: string, command: string) => Advice> = {
  page: () => ({ headline: 'This computer is offline', says: 'Check its network.', command: null }),
  login: (host) => ({
    headline: 'You are no longer logged in',
    says: `The agent on ${host} runs, but doesn't know this browser. For a new link, run this there:`,
    command: 'rediscue watch open',
  }),
  stream: (host) => ({
    headline: 'Live data is late',
    says: `The agent on ${host} answers. Its machine may be busy, or a proxy in between buffers the data.`,
    command: null,
  }),
  // It may run, and only this page can't reach it.
  agent: (host, command) => ({
    headline: `The agent on ${host} doesn't answer`,
    says: 'If the agent has stopped, nobody gets alerts. Run this there:',
    command,
  }),
};

const everyMs = 5_000;

/** An agent on this computer needs no network. */
const isOffline = (): boolean => !navigator.onLine && !/^(?:localhost|127\.|\[::1\])/.test(location.hostname);

/** Asks what still answers. */
function useBrokenLink(): Link {
  const [link, setLink] = useState<Link>(isOffline() ? 'page' : 'agent');
  useEffect(() => {
    const look = async () => {
      if (isOffline()) return setLink('page');
      const response = await fetch('/api/v1/status').catch(() => null);
      if (response?.ok) {
        connect();
        return setLink('stream');
      }
      setLink(response?.status === 401 || response?.status === 403 ? 'login' : 'agent');
    };
    void look();
    const timer = setInterval(() => void look(), everyMs);
    return () => clearInterval(timer);
  }, []);
  return link;
}
