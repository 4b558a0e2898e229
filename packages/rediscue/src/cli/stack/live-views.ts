import { clockTime } from '../../common/local-time.ts';
import type { NodeLoad } from '../../stack/contract.ts';
import type { World } from '../command.ts';
import { Screen } from '../screen.ts';
import { headline } from './glance.ts';
import { type SeenStatus, statusDocument, statusLines } from './seen-status.ts';
import { sentence } from './sentence.ts';
import { Sparkline } from './sparkline.ts';

interface LiveStatus extends SeenStatus {
  load: readonly NodeLoad[];
}

export interface LiveView extends Disposable {
  show(live: LiveStatus): void;
}

const nothing = { [Symbol.dispose]: () => undefined };

export const jsonLines = ({ print }: World): LiveView => ({
  ...nothing,
  show: (live) => print(`${JSON.stringify({ ...statusDocument(live), load: live.load })}\n`),
});

/** The state at first, and then each event and each change of the state. */
export function changeLines({ print }: World): LiveView {
  let last = '';
  let seenAt = '';
  const show = ({ status, events }: LiveStatus) => {
    const say = (at: number, text: string) => print(`${clockTime(at)}  ${text}\n`);
    const isFirst = last === '';
    for (const { at, text } of events.filter((event) => event.at > seenAt)) {
      if (!isFirst) say(Date.parse(at), sentence(text));
      seenAt = at;
    }
    const state = [headline(status), ...status.problems].map(sentence).join(' ');
    if (state !== last) say(Date.now(), state);
    last = state;
  };
  return { ...nothing, show };
}

/** Fills the terminal, and has the last events in the room that is left. */
export function liveScreen({ print, stdout: terminal }: World): LiveView {
  const screen = new Screen(print);
  const line = new Sparkline(terminal);
  const show = (live: LiveStatus) => {
    const primaries = live.status.nodes.filter(({ role }) => role === 'primary').map(({ name }) => name);
    const ops = live.load.filter(({ name }) => primaries.includes(name)).map(({ opsPerSecond }) => opsPerSecond);
    line.add(ops.length === 0 || ops.includes(null) ? null : ops.reduce<number>((sum, each) => sum + (each ?? 0), 0));
    const head = statusLines({ ...live, events: [] }, terminal, live.load);
    const end = ['', `  ${line}`, '', '  Ctrl-C closes this view. Redis keeps running.'];
    // The last line stays empty, and one is above the events.
    const room = screen.rows - head.length - end.length - 2;
    const events = room > 0 ? live.events.slice(-room) : [];
    const happened = events.map(({ at, text }) => `  ${clockTime(Date.parse(at))}  ${sentence(text)}`);
    screen.show([...head, ...(events.length === 0 ? [] : ['', ...happened]), ...end]);
  };
  return { show, [Symbol.dispose]: () => screen[Symbol.dispose]() };
}
