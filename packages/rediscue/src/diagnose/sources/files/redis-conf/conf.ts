import type { FilePlace } from '../../../../facts/index.ts';
import type { UnknownWord } from '../../../../facts/shared.ts';

/** One line that says something. Values are as in the file: they may be secrets and stay in memory. */
export interface Directive {
  name: string;
  values: string[];
  place: FilePlace;
}

/** A problem that every version would have with a directive. `our-limit`: a newer version or a module might know it. */
export interface DirectiveProblem {
  kind: 'unknown' | 'count' | 'value' | 'our-limit';
  reason: string;
  /** The reason without the refused value, where it names one. */
  expected?: string;
  /** The directive that the server refuses, where the line begins with one: `maxmemory`, `sentinel monitor`. */
  directive?: string;
  correction?: { find: string; replace: string };
  /** The line is right up to its first `#`. */
  endsInComment?: true;
  unknownWord?: UnknownWord;
}

interface ConfProblem {
  place: FilePlace;
  reason: string;
  kind: DirectiveProblem['kind'] | 'encoding' | 'quotes' | 'include' | 'variable' | 'our-limit';
  directive?: string;
  correction?: { find: string; replace: string };
  /** The line is right up to its first `#`. */
  endsInComment?: true;
  unknownWord?: UnknownWord;
}

/** A server stops at this line. `include`: it does so where that file is missing for the server, too. */
export const isRefused = ({ kind }: ConfProblem): boolean => kind !== 'include' && kind !== 'our-limit';

/** A redis.conf, valkey.conf or sentinel.conf with everything it includes, in the order in which a server reads it. */
export interface RedisConf {
  file: string;
  /** Null when it can be read; otherwise the system's code. */
  unreadable: string | null;
  modifiedAt: string | null;
  directives: Directive[];
  problems: ConfProblem[];
  /** Literal `${VAR}` that no server expands. */
  variables: { place: FilePlace; directive: string; text: string }[];
  /** Files that it includes, directly or not. */
  included: string[];
  sentinel: boolean;
  /** Value of a directive with one value: the last one wins, as in a server. */
  setting(name: string): string | undefined;
  /** All lines of a directive that accumulates (`user`, `loadmodule`, `sentinel`, `client-output-buffer-limit`, …). */
  lines(name: string): string[][];
}
