import type { TargetView } from '../view.ts';
import type { Action } from './steps.ts';

const bare = (url: string): string => url.replace(/\/\/[^/]*@/, '//').replace(/\/0$/, '');

/** A restore to a bare URL has no password. With the target's own name, it finds that of the project. */
export function withLogin(url: string, { name, declared }: TargetView): string {
  const [source] = declared?.sources ?? [];
  const hasLogin = name.includes('***') && source !== undefined && source.kind !== 'argument';
  return hasLogin && bare(url) === bare(name) ? name : url;
}

export function withProjectsLogin(action: Action, target: TargetView): Action {
  const named = (word: string, at: number, argv: readonly string[]) =>
    argv[0] === 'rediscue' && argv[at - 1] === '--to' ? withLogin(word, target) : word;
  return {
    ...action,
    steps: action.steps.map((step) => (step.do === 'run' ? { ...step, argv: step.argv.map(named) } : step)),
  };
}
