import { useEffect, useRef } from 'preact/hooks';
import { isLost, overview } from './live/overview.ts';
import { pages } from './pages/index.ts';
import { ConnectionLost } from './parts/connection-lost.tsx';
import { Icon, type State, StateIcon } from './parts/icon.tsx';
import { fit, path } from './router.ts';

const tabs = [
  ['Now', '/'],
  ['Servers', '/servers'],
  ['Traffic', '/traffic'],
  ['Incidents', '/incidents'],
  ['Backups', '/backups'],
  ['Runbooks', '/runbooks'],
  ['Alerts', '/alerts'],
] as const;

export function App() {
  const state: State = isLost.value ? 'unknown' : (overview.value?.state ?? 'unknown');
  const content = useRef<HTMLDivElement>(null);
  const sentence = isLost.value ? 'No live data' : (overview.value?.sentence ?? null);
  useEffect(() => showInTab(state, sentence), [state, sentence]);
  const first = useRef(path.value);
  useEffect(() => {
    // The link that led here is gone with its page, so move a screen reader's focus to the new page.
    if (path.value !== first.current && document.activeElement === document.body) content.current?.focus();
    first.current = '';
  }, [path.value]);
  const skip = () => {
    const heading = content.current?.querySelector('h1');
    heading?.setAttribute('tabindex', '-1');
    heading?.focus();
  };
  return (
    <>
      <button type="button" class="skip" onClick={skip}>
        Skip to content
      </button>
      <header class="top">
        <div class="wrap">
          <a class="mark" href="/">
            <Mark />
            Rediscue
          </a>
          <nav class="tabs" aria-label="Main">
            {tabs.map(([name, to]) => (
              <a key={to} href={to} aria-current={isWithin(to) ? 'page' : undefined}>
                {name}
                {to === '/' && state === 'broken' && <StateIcon state="broken" />}
              </a>
            ))}
          </nav>
          <div class="end">
            <a class="icon" href="/logs" aria-label="Search the logs">
              <Icon shape="find" />
            </a>
            <button type="button" class="icon" aria-label="Switch between dark and light" onClick={switchTheme}>
              <Icon shape="theme" />
            </button>
          </div>
        </div>
      </header>
      {isLost.value && <ConnectionLost />}
      <div ref={content} tabIndex={-1} class={isLost.value ? 'content stale' : 'content'}>
        {page()}
      </div>
    </>
  );
}

function page() {
  for (const [pattern, Page] of pages) {
    const values = fit(pattern, path.value);
    if (values !== null) return <Page key={path.value} {...values} />;
  }
  return (
    <main class="wrap page">
      <h1>There is no such page</h1>
    </main>
  );
}

/** `/servers` is also the tab of one server, and of a group of them. */
const isWithin = (to: string): boolean => {
  const here = path.value.replace(/^\/groups\//, '/servers/').replace(/^\/runs\//, '/runbooks/');
  return here === to || (to !== '/' && here.startsWith(`${to}/`));
};

const Mark = () => (
  <svg viewBox="0 0 18 18" aria-hidden="true">
    <circle
      cx="9"
      cy="9"
      r="6"
      fill="none"
      stroke="currentColor"
      stroke-width="5"
      stroke-dasharray="6.42 3"
      stroke-dashoffset="-1.5"
    />
  </svg>
);

function switchTheme(): void {
  const root = document.documentElement;
  const isDark = root.dataset.theme
    ? root.dataset.theme === 'dark'
    : matchMedia('(prefers-color-scheme: dark)').matches;
  root.dataset.theme = isDark ? 'light' : 'dark';
}

const signs: Record<State, [colour: string, shape: string]> = {
  broken: ['d3402f', 'M5 5l6 6m0-6-6 6'],
  risk: ['b97a10', 'M8 4v5m0 2.5v.1'],
  healthy: ['2a8a5c', 'M4.5 8.4 7 11l4.5-5.5'],
  unknown: ['7a858b', 'M5 8h6'],
};

/** People see the state in the title and icon of the browser's tab, too. */
function showInTab(state: State, sentence: string | null): void {
  document.title = sentence === null ? 'Rediscue' : `${sentence} – Rediscue`;
  const [colour, shape] = signs[state];
  document
    .querySelector('link[rel=icon]')
    ?.setAttribute(
      'href',
      `data:image/svg+xml,<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16"><circle cx="8" cy="8" r="8" ` +
        `fill="%23${colour}"/><path d="${shape}" fill="none" stroke="white" stroke-width="2"/></svg>`,
    );
}
