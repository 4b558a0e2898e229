import { signal } from '@preact/signals';
import { isDemo } from './live/source.ts';

/** The address of the page that is shown. The demo is one file, and has it after a `#`. */
export const here = (): URL => new URL(isDemo ? location.hash.slice(1) : location.href, 'http://demo');

/** The path of the current URL. */
export const path = signal(here().pathname);

export function go(to: string): void {
  history.pushState(null, '', isDemo ? `#${to}` : to);
  path.value = here().pathname;
  scrollTo(0, 0);
}

/** Keeps in the address what the page shows, without another step in the history. */
export const keepSearch = (search: string): void =>
  history.replaceState(null, '', `${isDemo ? '#' : ''}${here().pathname}${search}`);

/** Follows links to our own pages without loading everything again. */
export function followLinks(): void {
  addEventListener('popstate', () => {
    path.value = here().pathname;
  });
  addEventListener('click', (event) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    const isPlain = event.button === 0 && !(event.metaKey || event.ctrlKey || event.shiftKey || event.altKey);
    if (link === null || !isPlain || event.defaultPrevented) return;
    const to = link.getAttribute('href') ?? '';
    const isOurs = /^\/(?!\/|(api|metrics|assets)\b)[^#]*$/.test(to) && link.target === '';
    if (!isOurs || link.hasAttribute('download')) return;
    event.preventDefault();
    go(to);
  });
}

/** The named parts of a path, or null if it is another one: `/incidents/:id`. */
export function fit(pattern: string, written: string): Record<string, string> | null {
  const [wanted, parts] = [pattern.split('/'), written.split('/')];
  if (wanted.length !== parts.length) return null;
  const values: Record<string, string> = {};
  for (const [index, name] of wanted.entries()) {
    const part = parts[index] ?? '';
    if (name.startsWith(':') && part !== '') values[name.slice(1)] = decodeURIComponent(part);
    else if (name !== part) return null;
  }
  return values;
}
