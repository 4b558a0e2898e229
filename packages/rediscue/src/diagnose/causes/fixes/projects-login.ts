import type { TargetView } from '../view.ts';
import type { Action } from './steps.ts';

const bare = (url: string): string => url.replace(/\/\/[^/]*@/, '//').replace(/\/0$/, '');

/** A restore to a bare URL has no password. With the target's own name, it finds that of the project. */
export function withProjectsLogin(action: Action, { name, declared }: TargetView): Action {
  const [source] = declared?.sources ?? [];
  if (!name.includes('***') || source === undefined || source.kind === 'argument') return action;
  const named = (word: string, at: number, argv: readonly string[]) =>
    argv[0] === 'rediscue' && argv[at - 1] === '--to' && bare(word) === bare(name) ? name : word;
  return {
    ...action,
    steps: action.steps.map((step) => (step.do === 'run' ? { ...step, argv: step.argv.map(named) } : step)),
  };
}
