const shapes = {
  broken: 'M5.1 1.5h5.8l3.6 3.6v5.8l-3.6 3.6H5.1l-3.6-3.6V5.1zM6 6l4 4m0-4-4 4',
  risk: 'M8 1.8 15 14H1zM8 6.4v3.2m0 2.2v.1',
  healthy: 'M8 1.4a6.6 6.6 0 1 0 0 13.2A6.6 6.6 0 0 0 8 1.4M5 8.3l2.1 2.1L11 6.2',
  unknown: 'M8 1.4a6.6 6.6 0 1 0 0 13.2A6.6 6.6 0 0 0 8 1.4M5.6 8h4.8',
  run: 'M8 1.4a6.6 6.6 0 1 1-6.6 6.6M8 5v3.3l2.2 1.4',
  find: 'M7 2.2a4.8 4.8 0 1 0 0 9.6 4.8 4.8 0 0 0 0-9.6m3.6 8.4 3.6 3.6',
  theme: 'M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8v12.4M11 3.4v9.2M9.5 2.2v11.6M12.6 4.8v6.4',
};

/** A state has a colour, a symbol and a word. */
export type State = 'broken' | 'risk' | 'healthy' | 'unknown';
const words: Record<State, string> = { broken: 'broken', risk: 'warning', healthy: 'fine', unknown: 'not known' };
/** The class that gives something the colour of a state. */
export const tones: Record<State, string> = { broken: 'x', risk: 'w', healthy: 'ok', unknown: 'q' };

/** Use `isSpoken: false` if the state's name is beside the icon. */
export function StateIcon({ state, isSpoken = true }: { state: State; isSpoken?: boolean }) {
  const path = <path d={shapes[state]} stroke-dasharray={state === 'unknown' ? '2.4 2.8' : undefined} />;
  const look = { class: `i ${tones[state]}`, viewBox: '0 0 16 16' };
  return isSpoken ? (
    <svg {...look} role="img" aria-label={words[state]}>
      {path}
    </svg>
  ) : (
    <svg {...look} aria-hidden="true">
      {path}
    </svg>
  );
}

export function Icon({ shape }: { shape: 'run' | 'find' | 'theme' }) {
  return (
    <svg class="i" viewBox="0 0 16 16" aria-hidden="true">
      <path d={shapes[shape]} />
    </svg>
  );
}
