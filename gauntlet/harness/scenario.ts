import type { CauseCode } from '../../packages/rediscue/src/diagnose/judge/causes/catalogue.ts';
import type { Capability, World } from '../../testbed/index.ts';

/** What the report must contain. */
export interface Expectation {
  /**
   * The first root cause, which may be a warning. Its first fix is run. Null: nothing is above `warning`, and no fix is
   * run.
   */
  root: CauseCode | null;
  /** Codes that must be in the chain, from the symptom to the root cause. */
  chain?: CauseCode[];
  /** Texts that the first root cause must mention in its summary, chain or fixes: an address, a file, a number. */
  says?: (string | RegExp)[];
  /** Other correct root causes at error or above, such as a second, independent fault. */
  also?: CauseCode[];
  /** Codes that must not be found, at any severity. */
  never?: CauseCode[];
  /** Codes that must be among the findings, at any severity. */
  finds?: CauseCode[];
}

export interface Arranged {
  /** `audit` only reads the project's files. Default: `diagnose`. */
  command?: 'diagnose' | 'audit';
  /** Targets on the command line. */
  targets?: string[];
  /** Environment of the command, besides PATH and HOME. */
  env?: Record<string, string>;
  /** Folder of the project (`--project`). */
  project?: string;
  /** More options. */
  options?: string[];
  /** The command of an app to watch. */
  app?: string[];
  /** Prefix that runs the command elsewhere, such as `ip netns exec`. */
  through?: string[];
  expect: Expectation;
  /** Passwords that the first fix may ask for. The application's password is read from its URL. */
  passwords?: { application?: string; admin?: string; asked?: string };
  /** Findings that may remain for some minutes after the fix, such as entries of the slow log. */
  traces?: CauseCode[];
  /** Prefix that runs the first fix on the server's machine, if it says that it has to run there. */
  onServer?: string[];
  /** Why only a person can do the first fix, if the report does not say so itself. */
  byHand?: string;
  /** Only the run can find out that the next fix is needed. It has to lead there, and that fix has to work. */
  offerLeadsToNextFix?: true;
  /**
   * Does the first fix when only a person, a cluster or a provider can. Then a second diagnosis must find nothing above
   * `warning`.
   */
  heal?: () => unknown;
  /** Arguments of the second diagnosis, when the application's side has to change. */
  healed?: Partial<Pick<Arranged, 'targets' | 'env' | 'project' | 'options' | 'through'>>;
}

export interface Scenario {
  /** The situation in one sentence, as a user would describe it. */
  name: string;
  needs?: Capability[];
  /** Runs alone, because it measures load. Listeners of this process answer in time by `listenApart`. */
  alone?: boolean;
  arrange(world: World): Promise<Arranged> | Arranged;
}

export const scenario = (definition: Scenario): Scenario => definition;
