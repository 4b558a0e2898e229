import { useRef } from 'preact/hooks';
import type { LoadedDocument } from '../live/use-document.ts';

/** Shows the last answer until the next question has one: a list doesn't vanish while somebody types. */
export function useLast<T>(loaded: LoadedDocument<T>): LoadedDocument<T> {
  const last = useRef<T | null>(null);
  if (loaded.document !== null) last.current = loaded.document;
  return { ...loaded, document: loaded.document ?? last.current };
}
