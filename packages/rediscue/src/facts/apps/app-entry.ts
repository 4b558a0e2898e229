import type { AppLogFact } from './app.ts';
import type { AppError, SurveyedApp } from './surveyed-app.ts';

/** `the container shop-web-1`, `shop.service`, `node (PID 412)` */
export function appName({ runner, name, state }: SurveyedApp): string {
  if (state === 'declared') return `the service ${name}`;
  return runner === 'container' || runner === 'pod' ? `the ${runner} ${name}` : name;
}

/** For a finding's key: `node` of `node worker.js (PID 412)`. Other processes decide if the script is named. */
export const lastingName = (name: string): string => name.replace(/(?: [\w.-]+\.[a-z]+)? \(PID \d+\)$/, '');

/** An app of which nothing more is known. */
export const plainApp = (runner: SurveyedApp['runner'], name: string, more: Partial<SurveyedApp>): SurveyedApp => ({
  runner,
  name,
  state: 'running',
  restarts: 0,
  keepsCrashing: false,
  isOfProject: true,
  isSetToUseRedis: false,
  folder: null,
  readsFolder: runner === 'unit' || runner === 'process',
  network: [],
  startedAt: null,
  connections: null,
  uses: [],
  errors: [],
  ...more,
});

/** The errors of a log that no later line ends. */
export const errorsIn = ({ events, lastUnknown, file: log }: AppLogFact): AppError[] => [
  ...events
    .filter(({ isRedis, isOver }) => isRedis && !isOver)
    .map(({ error = null, text, at }) => ({ error, namesRedis: true, text, at, log })),
  ...(lastUnknown
    ? [{ error: null, namesRedis: lastUnknown.namesRedis, text: lastUnknown.text, at: lastUnknown.at, log }]
    : []),
];

export function appStateOf(hasCrashed: boolean, isUp: boolean): SurveyedApp['state'] {
  if (hasCrashed) return 'crashed';
  return isUp ? 'running' : 'stopped';
}
