import type { ReadonlySignal } from '@preact/signals';
import type { RefObject } from 'preact';
import type { Charts } from '../../../rediscue/src/watch/charts/contract.ts';
import { date, second, time } from '../parts/time.ts';
import { placeMarks, ticksOf } from './axis.ts';
import type { Range } from './plot.ts';

interface Props {
  charts: Pick<Charts, 'marks' | 'broken'>;
  range: ReadonlySignal<Range>;
  width: ReadonlySignal<number>;
}

const share = (at: number, { from, to }: Range): number => (at - from) / (to - from);
const percent = (at: number, range: Range): number => 100 * share(at, range);
const isSeen = (at: number, { from, to }: Range): boolean => at >= from && at <= to;
const dayMs = 86_400_000;

/** The row of events above the charts. */
export function Lane({ charts, range, width, element }: Props & { element: RefObject<HTMLUListElement | null> }) {
  return (
    <ul class="lane" aria-label="Events" ref={element}>
      {placeMarks(charts.marks, range.value, width.value).map(({ mark, x, side, widthEm }) => (
        <li
          key={`${mark.at} ${mark.says}`}
          class={`${mark.isFault ? 'x ' : ''}${side ?? 'sr'}`}
          style={{ left: `${x}px`, maxWidth: `${widthEm}em` }}
        >
          {mark.says}
        </li>
      ))}
    </ul>
  );
}

/** The lines that go through all charts: events, and the time that is chosen. */
export function Lines({ charts, range, chosen }: Omit<Props, 'width'> & { chosen: ReadonlySignal<number | null> }) {
  const seen = range.value;
  const at = chosen.value;
  return (
    <>
      {charts.broken.map(({ from, to }) => {
        const [left, right] = [Math.max(0, percent(from, seen)), to === null ? 100 : Math.min(100, percent(to, seen))];
        return left < right && <i key={from} class="bad" style={{ left: `${left}%`, width: `${right - left}%` }} />;
      })}
      {charts.marks.map(
        (mark) =>
          isSeen(mark.at, seen) && (
            <i
              key={`${mark.at} ${mark.says}`}
              class={mark.isFault ? 'mk hot' : 'mk'}
              style={{ left: `${percent(mark.at, seen)}%` }}
            />
          ),
      )}
      {at !== null && isSeen(at, seen) && (
        <i class="cur" style={{ '--at': share(at, seen) }}>
          <b>{seen.to - seen.from > dayMs ? time(at) : second(at)}</b>
        </i>
      )}
    </>
  );
}

export function Axis({ range }: Pick<Props, 'range'>) {
  const { step, at } = ticksOf(range.value);
  const seen = range.value;
  return (
    <div class="axis" aria-hidden="true">
      {at
        .filter((tick) => percent(tick, seen) > 2 && percent(tick, seen) < 98)
        .map((tick) => (
          <span key={tick} style={{ '--at': share(tick, seen) }}>
            {step >= dayMs ? date(tick) : clock(tick, step)}
          </span>
        ))}
    </div>
  );
}

/** At midnight, the day says more. */
function clock(at: number, step: number): string {
  if (new Date(at).getHours() === 0 && new Date(at).getMinutes() === 0 && step >= 3_600_000) return date(at);
  return step < 60_000 ? second(at) : time(at, at);
}
