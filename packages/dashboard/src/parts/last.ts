import { useRef } from 'preact/hooks';
import type { LoadedDocument } from '../live/use-document.ts';

/** Keeps the last answer until the next request has one, so that a list doesn't vanish while the user types. */
export function useLast<T>(loaded: LoadedDocument<T>): LoadedDocument<T> {
  const last = useRef<T | null>(null);
  if (loaded.document !== null) last.current = loaded.document;
  return { ...loaded, document: loaded.document ?? last.current };
}
