import { type Signal, signal } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import { isLost } from './overview.ts';
import { ask } from './source.ts';

export interface LoadedDocument<T> {
  /** Null until the first answer. */
  document: T | null;
  /** Why the last question had no answer. The document is then an old one. */
  problem: Error | null;
  /** Asks now, for example after something was changed. */
  again: () => void;
}

/** A document of the API that is asked for again while the page is seen. */
export function useDocument<T>(path: string, everyMs = 10_000): LoadedDocument<T> {
  const { state, load } = useMemo(() => loader<T>(path), [path]);
  // It is also asked for as soon as the agent is back.
  useEffect(() => {
    void load();
    const timer = setInterval(() => document.hidden || void load(), everyMs);
    return () => clearInterval(timer);
  }, [load, everyMs, isLost.value]);
  return { ...state.value, again: () => void load() };
}

function loader<T>(path: string) {
  const state: Signal<Omit<LoadedDocument<T>, 'again'>> = signal({ document: null, problem: null });
  let [asked, answered] = [0, 0];
  const load = async () => {
    asked += 1;
    const own = asked;
    const next = await ask<T>(path).then(
      (document) => ({ document, problem: null }),
      (problem: Error) => ({ document: state.value.document, problem }),
    );
    // An older answer may arrive last.
    if (own < answered) return;
    answered = own;
    state.value = next;
  };
  return { state, load };
}
