import type { Sides } from '../../../facts/apps/found-settings.ts';
import type { FilePlace, ProbeName } from '../../../facts/index.ts';
import type { QueueName } from '../../../facts/queues/queue-names.ts';
import type { Action, Edit } from '../actions/action.ts';
import { type CauseCode, catalogue, type Family } from './catalogue.ts';
import { withAppSymptoms } from './symptoms.ts';
import type { EndpointView, ProjectView, TargetView } from './view.ts';

// Causes import their common types from here.
export type { FilePlace } from '../../../facts/index.ts';
export { deadEnds, failedStart, lostServer, refusedLogins, staleReplicas, wrongTls } from './symptoms.ts';
export type * from './view.ts';

export type Severity = 'critical' | 'error' | 'warning' | 'info';

/** `inferred`: what source code will probably do. `seen`: a server's answer, a log, or a file's content. */
export type Basis = 'seen' | 'inferred';

/** A question that only the user can answer. It is not a fix: no option confirms it. */
export interface Question {
  text: string;
  /** The port that a yes chooses; null where there are several. */
  port: number | null;
  /** The edits that a yes makes; empty if they aren't known exactly. */
  edits: Edit[];
  /** A yes also sends the declared password there. */
  sendsPassword: boolean;
}

/** One, several or none: what a condition leaves out is `null` or `false`, at any depth. */
export type Some<T> = T | null | undefined | false | '' | readonly Some<T>[];

export function allOf<T>(some: Some<T>): T[] {
  if (!some) return [];
  return Array.isArray(some)
    ? ((some as unknown[]).flat(Number.POSITIVE_INFINITY).filter(Boolean) as T[])
    : [some as T];
}

/** A probe's fact to cite, of the cause's own endpoint or of another. */
export type Citation = ProbeName | { probe: ProbeName; subject: string };

/** A probe's facts of other endpoints than the cause's own. */
export const cite = (probe: ProbeName, ...of: readonly (EndpointView | undefined)[]): Citation[] =>
  of.flatMap((at) => (at ? [{ probe, subject: at.subject }] : []));

/** Who has a mistake, by the names that a sentence uses. */
export interface Affected {
  apps: readonly string[];
  settings: readonly string[];
}

/** What a finding has in common with those of other services or settings. Reports show them as one root cause. */
export interface Mistake {
  /** Equal for the same mistake, such as the wrong value and the right one. */
  id: readonly unknown[];
  of: Affected;
  /** For `of`, this is the finding's own summary. */
  summary(all: Affected): string;
  /** The title of the fix with exact edits, where each finding's own names only its part. */
  title?(all: Affected): string;
}

export const allAffected = (mistakes: readonly Mistake[]): Affected => ({
  apps: [...new Set(mistakes.flatMap(({ of }) => of.apps))],
  settings: [...new Set(mistakes.flatMap(({ of }) => of.settings))],
});

/** The fields of a finding whose mistake others may have too. */
export const sharing = (mistake: Mistake) => ({ mistake, summary: mistake.summary(mistake.of) });

/** A problem that a cause found. */
export interface Finding {
  /** One sentence that a tired person understands, with the real names and numbers. */
  summary: string;
  /** Link of the chain: why the next symptom follows from this, or what shows it. Defaults to the summary. */
  why?: string;
  /** The line of an app's log that its link of the chain quotes. */
  quote?: string;
  /** The queue that it is about. */
  queue?: QueueName;
  /** The facts that prove it. At least one. */
  evidence: readonly Citation[];
  /**
   * Names that distinguish it from other findings of this cause about the same server, target or file: a user, a
   * variable, a service. A fault in the settings of one application, and not in the server, also names its target.
   * These names are a part of the finding's key, so they must be stable: nothing measured, no line, nothing that
   * changes at a restart.
   */
  which?: string | readonly string[];
  /** The file, where one finding is about several programs. By default it is about the first program that it cites. */
  subject?: string;
  /** Only to raise or lower the catalogue's severity where the catalogue says so. */
  severity?: Severity;
  /** Only where its places don't show it: a finding that points into source code is inferred. */
  basis?: Basis;
  /** The project's own tests fail because of it: it is no mere warning in a file for tests. */
  breaksTests?: boolean;
  where?: FilePlace[];
  /** Name of the target that a finding of files belongs to. */
  target?: string;
  /** Other endpoints that it also concerns, so that it can explain what is seen there. */
  concerns?: string[];
  /** For a symptom: the codes that explain this very finding, if they are found about the same server. */
  causedBy?: readonly string[];
  /** For a symptom: the `which` of the `app/logged-error` that it quotes. Only that finding explains it. */
  quotesError?: readonly string[];
  /** It is no failure, so it doesn't explain what its cause otherwise does. */
  explainsNothing?: boolean;
  /** The app works despite it, so it is not behind a symptom that names its code. */
  sparesApp?: boolean;
  /**
   * A watched app was seen to make this mistake itself. Nothing explains it, and it explains what a check finds that
   * repeats the app's connection.
   */
  isAppsOwn?: boolean;
  /** The first screen shows it, although its cause is usually only counted. */
  isUrgent?: boolean;
  /** Possible causes, the most likely first. None of them is proven. */
  likely?: readonly string[];
  mistake?: Mistake;
  /** What the app uses, beside what its Redis has. */
  sides?: Sides;
  remedies?: Action[];
  question?: Question;
}

/** The same as the cause says it: what a condition leaves out is not said. */
export interface CauseFinding extends Conditional<Omit<Finding, 'summary' | 'evidence' | 'where' | 'remedies'>> {
  summary: string;
  evidence: Some<Citation>;
  where?: Some<FilePlace>;
  remedies?: Some<Action>;
}

type Conditional<T> = { [K in keyof T]: T[K] | null | undefined | false };

/** Something that could be the case but that the evidence does not decide. */
export interface Undecided {
  undecided: string;
  /** The evidence that would decide it. */
  needs: string;
}

/** A cause's result: nothing, one or several findings, or that the evidence doesn't decide it. */
export type Verdict = Some<CauseFinding | Undecided>;

interface Scopes {
  /** Judged for each endpoint of each target. */
  endpoint: EndpointView;
  /** Judged for each target: compares its endpoints, or judges the declaration itself. */
  target: TargetView;
  /** Judged once: compares targets. */
  project: ProjectView;
}
export type Scope = keyof Scopes;

/** A cause as its file defines it. Its examples are in `NAME.examples.ts`. */
export interface CauseFile<S extends Scope> {
  code: CauseCode;
  /** `endpoint`, if nothing else is said. */
  scope?: S;
  /** A short heading for the manual and for lists. */
  title: string;
  /** Its effect on the application, in two or three sentences, for the manual's page. */
  meaning: string;
  /** How it is detected, and how it differs from similar causes: the manual's page. */
  detection: string;
  /** General advice for the manual's page. A finding's `remedies` have the exact commands. */
  advice: string;
  /** The source of a fact about Redis: the manual, or a measured version. */
  source?: string;
  /** Facts without which it cannot be judged; the engine says in `notChecked` when they are refused. */
  needs?: readonly ProbeName[];
  /** Codes (or `family/*`) that this cause explains when both are found: the cause is deeper than they are. */
  explains?: readonly (CauseCode | `${Family}/*`)[];
  /**
   * How far it explains: `endpoint` the same endpoint (default), `target` everything of the same target,
   * `machine` every endpoint that is served by this machine.
   */
  reach?: 'endpoint' | 'target' | 'machine';
  /** It also explains whatever is read in the same file. */
  explainsFile?: boolean;
  /** Pure: no I/O, clock or randomness. */
  detect(view: Scopes[S]): Verdict;
  /**
   * The same cause as the project's files show it: pure, over `programs`, `dangling`, `objects` and the declared
   * targets. Its findings name a place. Where servers were checked too, they are warnings at most.
   */
  inFiles?: Some<(project: ProjectView) => Verdict>;
  /** The same as a provider describes it, also of what this machine can't reach. */
  inCloud?: (project: ProjectView) => Verdict;
  /** Files alone prove it: its findings in files keep their severity. */
  isProvedByFiles?: true;
}

/** The same with what its file may leave out, and the severity that the catalogue gives it. */
export interface Cause<S extends Scope = Scope> extends CauseFile<S> {
  severity: Severity;
  scope: S;
  needs: readonly ProbeName[];
  explains: readonly (CauseCode | `${Family}/*`)[];
}

/** Completes a cause file, also with what all causes of its kind explain. The index is generated from the folder. */
export const defineCause = <S extends Scope = 'endpoint'>(cause: CauseFile<S>): Cause<S> => ({
  scope: 'endpoint' as S,
  needs: [],
  ...cause,
  severity: catalogue[cause.code].severity,
  explains: withAppSymptoms(cause.code, cause.explains ?? []),
});

type JudgedInFiles = Omit<CauseFile<'project'>, 'scope' | 'detect'> & Required<Pick<CauseFile<'project'>, 'inFiles'>>;

/** A cause that only files show. */
export const defineFileCause = (cause: JudgedInFiles): Cause<'project'> =>
  defineCause({ scope: 'project', detect: () => null, ...cause });

/**
 * A cause that only a watched app shows. Its rules are in `app/watched/`, with those that other causes have for one.
 */
export const defineWatchedCause = (cause: Omit<CauseFile<'project'>, 'scope' | 'detect'>): Cause<'project'> =>
  defineCause({ scope: 'project', detect: () => null, ...cause });
