import type { Scene } from './scene.ts';

export type Signal = 'SIGKILL' | 'SIGINT';

/** What happens to a change. */
export interface Course {
  persistence: 'append-only file' | 'snapshots';
  /** The servers' folders are in the project, so Rediscue edits their files itself. */
  hasServerFiles: boolean;
  interruption: Signal | null;
  /** After an interruption. `again`: the same command. */
  next: 'resume' | 'again' | 'undo';
  /** Between the change and its undo. There is always one at the end. */
  restartsFirst: boolean;
  undo: string | null;
  undoInterruption: Signal | null;
  /** Restarts are by kill -9, where all servers have an append-only file. */
  crashes: boolean;
  /** In the middle of each change and undo that nothing else interrupts. */
  closesTerminal: boolean;
  /** Like a script, it leaves out the last step that a result with exit code 0 prints. */
  trustsExitCode?: boolean;
}

export function courseOf(scene: Scene, random: (below: number) => number): Course {
  const oneOf = <Value>(...values: Value[]): Value => values[random(values.length)] as Value;
  const { undo = 'undo' } = scene;
  const next = oneOf<Course['next']>('resume', scene.isRepeatable ? 'again' : 'resume', 'undo', 'undo');
  const interruption = oneOf<Signal | null>(null, null, 'SIGKILL', 'SIGKILL', 'SIGINT');
  const goesBack = oneOf(true, true, false) || (interruption !== null && next === 'undo');
  return {
    persistence: oneOf('append-only file', 'snapshots'),
    interruption,
    next: undo === null && next === 'undo' ? 'resume' : next,
    restartsFirst: oneOf(true, true, false),
    undo: goesBack ? undo : null,
    undoInterruption: oneOf<Signal | null>(null, null, null, 'SIGKILL'),
    crashes: oneOf(true, false),
    hasServerFiles: scene.needsServerFiles ?? oneOf(true, false),
    closesTerminal: oneOf(true, false, false),
  };
}
