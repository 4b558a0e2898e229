import { type ReadonlySignal, useSignalEffect } from '@preact/signals';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { ChartRow } from '../../../rediscue/src/watch/charts/contract.ts';
import { valueText } from '../../../rediscue/src/watch/charts/value-text.ts';
import { themes } from './colours.ts';
import { Plot, type Range } from './plot.ts';
import { scaleText, topOf } from './scale.ts';

interface Props {
  at: number[];
  row: ChartRow;
  isTall: boolean;
  range: ReadonlySignal<Range>;
  /** The width of all rows, in pixels. */
  width: ReadonlySignal<number>;
  /** The value at the cursor; -1: there is none. */
  index: ReadonlySignal<number>;
}

export function Row({ at, row, isTall, range, width, index }: Props) {
  const element = useRef<HTMLDivElement>(null);
  const plot = useRef<Plot | null>(null);
  const drawn = useRef<ChartRow | null>(null);

  useLayoutEffect(() => {
    if (element.current === null) return;
    plot.current = new Plot(element.current, { at, row, isTall, range: range.peek() });
    drawn.current = row;
    return () => plot.current?.end();
  }, [isTall, row.more === null]);
  useLayoutEffect(() => {
    if (drawn.current !== row) plot.current?.set({ at, row, range: range.peek() });
    drawn.current = row;
  }, [row]);
  useSignalEffect(() => plot.current?.show(range.value));
  useSignalEffect(() => {
    if (themes.value + width.value > 0) plot.current?.drawAgain();
  });
  const top = useMemo(() => scaleText(topOf(row, isTall), row.unit), [row, isTall]);

  return (
    <div class={isTall ? 'row tall' : 'row'}>
      <div class="lab">
        <b>{row.name}</b> <Value row={row} index={index} />
        {isTall && (row.soon ?? row.usual) !== null && <small>{row.soon ?? row.usual}</small>}
      </div>
      <div class="plot" ref={element} aria-hidden="true" />
      <div class="scale" aria-hidden="true">
        <span>{top}</span>
        <span>0</span>
      </div>
    </div>
  );
}

/** By itself, so that the cursor changes nothing else. */
function Value({ row, index }: Pick<Props, 'row' | 'index'>) {
  const value = row.values[index.value] ?? null;
  // At a time without errors, none of them is "mostly OOM".
  const about = row.id === 'errors' && !value ? null : row.about;
  return (
    <>
      {about !== null && <span>{about}</span>}
      <span class="val">{valueText(value, row.unit)}</span>
    </>
  );
}
