import type { AppProcess } from './app-process.ts';
import type { MechanismContext } from './mechanism.ts';
import type { ProcessGroups } from './process-groups.ts';

export interface StartContext extends Pick<MechanismContext, 'project' | 'openSource'> {
  /** Runs at the end in any case, in reverse order. */
  defer(cleanUp: () => unknown): void;
  /** To call just before the app starts. Throws if the person has interrupted by then. */
  onStart(): void;
}

export interface StartedApp {
  app: AppProcess;
  processes: Pick<ProcessGroups, 'update' | 'signal'> & Partial<Pick<ProcessGroups, 'members'>>;
  /** Waits until the events that were written so far have been read. */
  drain(): Promise<void>;
  /** Called when the app has exited. */
  finish(): Promise<void>;
}
