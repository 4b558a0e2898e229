import { type Signal, signal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { here, keepSearch } from '../router.ts';

/** The filters of a page. They are in the URL, so that a link leads to the same list. */
export function useQuery(names: readonly string[]): {
  query: Signal<Record<string, string>>;
  change: (values: Record<string, string>) => void;
} {
  return useMemo(() => {
    const given = here().searchParams;
    const query = signal(Object.fromEntries(names.map((name) => [name, given.get(name) ?? ''])));
    const change = (values: Record<string, string>) => {
      query.value = { ...query.value, ...values };
      keepSearch(asSearch(query.value));
    };
    return { query, change };
  }, []);
}

/** `?cause=…`, without empty filters. */
export function asSearch(query: Record<string, string>): string {
  const chosen = Object.entries(query).filter(([, value]) => value !== '');
  return chosen.length === 0 ? '' : `?${new URLSearchParams(chosen)}`;
}
