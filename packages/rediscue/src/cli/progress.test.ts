import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { clearProgress, startProgress } from './progress.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('other output finds an empty line, and progress goes on below it', () => {
  let screen = '';
  const stream = { write: (text: string) => (screen += text) };
  const terminal = { isTerminal: true, colour: false, unicode: false, width: 80 };
  const progress = startProgress(stream, terminal, () => 'working');
  clearProgress();
  expect(screen).toBe('');
  vi.advanceTimersByTime(300);
  expect(screen).toBe('\r\x1b[K| working');
  clearProgress();
  stream.write('done: 1\n');
  vi.advanceTimersByTime(100);
  expect(screen).toBe('\r\x1b[K| working\r\x1b[Kdone: 1\n\r\x1b[K/ working');
  progress[Symbol.dispose]();
  const end = screen;
  clearProgress();
  expect(screen).toBe(end);
});

test.each([true, false])('a pipe gets a line every 30 s only from work that asks for it: %s', (isLogged) => {
  const lines: string[] = [];
  const pipe = { isTerminal: false, colour: false, unicode: false, width: 80 };
  const progress = startProgress({ write: (text) => lines.push(text) }, pipe, () => `${lines.length}`, { isLogged });
  vi.advanceTimersByTime(89_000);
  progress[Symbol.dispose]();
  vi.advanceTimersByTime(60_000);
  expect(lines).toEqual(isLogged ? ['0\n', '1\n'] : []);
});
