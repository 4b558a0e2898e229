import { managedBy } from '../../diagnose/judge/causes/cloud/managed.ts';
import { atRestart, gives, inNewContainer, type NextStart } from '../../diagnose/judge/causes/config/next-starts.ts';
import { differsAtStart, type Harm, harmOf, hasOwnStart } from '../../diagnose/judge/causes/config/undone-changes.ts';
import { listed } from '../../diagnose/judge/causes/declared/server.ts';
import { runningContainer } from '../../diagnose/judge/causes/live/containers.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { needsLogOption } from './log-option.ts';
import { pairsWith } from './save.ts';
import { written } from './setting-kinds.ts';

// A change that a restart merely undoes is done. One that a restart turns into lost keys isn't.

/** The settings that decide whether a start has all keys. */
export const keySettings: readonly string[] = ['appendonly', 'save', 'maxmemory', 'maxmemory-policy'];

const consequences: Partial<Record<Harm, string>> = {
  'old-log': 'It then loads its old append-only file, and loses all keys written from now on.',
  'no-log':
    'It then stops writing its append-only file. A later `compose up` loads that old file, and loses all keys ' +
    'written in between.',
  'no-data': 'It then ignores its append-only file, and loses all keys that no snapshot has.',
  'no-saves': 'It then saves nothing, so the start after that loses all keys written in between.',
  memory: 'Its data then has no room, so it refuses writes or loses keys by eviction.',
};

export interface Loss {
  /** What a restart does, in whole sentences. */
  text: string;
  /** What a person has to change. Null: only a new container is missing. */
  todo: string | null;
}

type Values = ReadonlyMap<string, string>;

function restartOf(at: EndpointView, before: Values, original: Values): { start: NextStart; isGuess: boolean } {
  const start = atRestart(at);
  if (runningContainer(at)?.start?.isPlain) return { start, isGuess: false };
  const hasNoFile = at.info('config_file') === '' && managedBy(at.target) === null;
  const isOption = (name: string): boolean => start(name)?.from === 'option';
  return {
    isGuess: !before.keys().some(isOption),
    // Hidden arguments may override a file, so the step that saves to it has the last word.
    start: (name) => {
      if (isOption(name)) return start(name);
      const value = hasNoFile ? (original.get(name) ?? before.get(name) ?? at.config(name)) : undefined;
      return value === undefined ? undefined : { value, from: 'option', place: null };
    },
  };
}

/**
 * The keys that a restart of this server loses after a change; null if it loses none. Other people's unsaved settings
 * don't count. An empty server does: its keys may come before its restart. `before`: the values that the change has
 * replaced. `original`: those that the server had before any run changed them.
 */
export function lossAtRestart(at: EndpointView, before: Values, original: Values = before): Loss | null {
  if (!hasOwnStart(at)) return null;
  const { start, isGuess } = restartOf(at, before, original);
  const changed = pairsWith([...before.keys()]);
  const undone = keySettings.flatMap((name) => {
    const [live, next] = [at.config(name), start(name)];
    if (live === undefined || next === undefined || !differsAtStart(next, name, live)) return [];
    const isSaved = gives(inNewContainer(at)?.(name), name, live) === true;
    const harm = isSaved || changed.includes(name) ? harmOf(at, name, live, start, { isSaved, hasKeys: true }) : null;
    const onlyRefuses = harm === 'memory' && start('maxmemory-policy')?.value.toLowerCase() === 'noeviction';
    const consequence = harm === null || onlyRefuses ? undefined : consequences[harm];
    return consequence === undefined ? [] : { name, live, next: next.value, isSaved, consequence };
  });
  const [first] = undone;
  if (first === undefined) return null;
  const line = (name: string, value: string): string =>
    `${name} ${value.includes(' ') || !value ? `"${value}"` : value}`;
  const values = listed(undone.map(({ name, next }) => `\`${line(name, next)}\``));
  const options = undone
    .filter(({ name, isSaved }) => !isSaved && !(name === 'appendonly' && needsLogOption(at)))
    .map(({ name, live }) => `--${line(name, written(name, live))}`);
  return {
    text: `A restart ${isGuess ? 'probably ' : ''}gives ${at.subject} ${values} again. ${first.consequence}`,
    todo: options.length === 0 ? null : todoFor(at, `\`${options.join(' ')}\``),
  };
}

function todoFor(at: EndpointView, options: string): string {
  const container = runningContainer(at);
  return container === undefined
    ? `Before it restarts, put ${options} into the command that starts it.`
    : `Before it restarts, create ${container.name} again with ${options} and the volume that it has now. ` +
        'Back up its data first: rediscue backup create';
}
