import type { TopDocument } from '../../../diagnose/top.ts';
import { type TopRequest, topWindows } from '../../../run/diagnose/top.ts';
import type { Outcome, World } from '../../command.ts';
import { Keyboard } from '../../keyboard.ts';
import { Screen } from '../../screen.ts';
import { keepHeapSmall } from '../../small-heap.ts';
import { terminalOf } from '../../terminal.ts';
import type { Order } from './options.ts';
import { idOf, sortedLines, topText, type View } from './text.ts';

const orderKeys: Readonly<Record<string, Order>> = { o: 'cost', t: 'time', c: 'calls', b: 'bytes', g: 'growth' };

/** Shows one window after the other in place, until q or Ctrl-C. */
export async function showLive(request: TopRequest, order: Order, world: World): Promise<Outcome> {
  keepHeapSmall();
  const quit = new AbortController();
  const signal = AbortSignal.any([world.signal, quit.signal]);
  try {
    const windows = topWindows(request, { ...world, signal });
    let document = (await windows.next()).value;
    let view: View = { order, live: { rows: 0, selected: null, opened: null } };
    using screen = new Screen(world.print);
    const draw = () => {
      const { width } = terminalOf(process.stdout, world.environment, true);
      const live = view.live && { ...view.live, rows: screen.rows - 1 };
      screen.show(topText(document, { ...view, live }, { ...world.stdout, width }));
    };
    using keyboard = new Keyboard((key) => {
      if (key === 'q') return quit.abort();
      view = pressed(key, view, document);
      draw();
    }, draw);
    // After Ctrl-C, the terminal is restored before anything else happens.
    using _ = world.onInterrupt(() => {
      keyboard[Symbol.dispose]();
      screen[Symbol.dispose]();
    });
    for (;;) {
      draw();
      document = (await windows.next()).value;
    }
  } catch (error) {
    if (signal.aborted) return { status: 0, stdout: '' };
    throw error;
  }
}

/** The view after a key. */
function pressed(key: string, view: View, document: TopDocument): View {
  const { live } = view;
  if (live === undefined) return view;
  if (live.opened !== null)
    return ['return', 'escape', 'left', 'backspace'].includes(key)
      ? { ...view, live: { ...live, opened: null } }
      : view;
  const order = Object.hasOwn(orderKeys, key) ? orderKeys[key] : undefined;
  if (order !== undefined) return { order, live: { ...live, selected: null } };
  const lines = sortedLines(document, view.order);
  const at = Math.max(
    0,
    lines.findIndex((line) => idOf(line) === live.selected),
  );
  if (key === 'return' || key === 'right') return { ...view, live: { ...live, opened: lines[at] ?? null } };
  const step = Number(['down', 'j'].includes(key)) - Number(['up', 'k'].includes(key));
  const next = step === 0 ? undefined : lines[at + step];
  return next === undefined ? view : { ...view, live: { ...live, selected: idOf(next) } };
}
