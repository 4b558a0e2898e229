import type { CauseCode } from '../../diagnose/judge/causes/catalogue.ts';
import type { ProjectView, TargetView } from '../../diagnose/judge/causes/view.ts';
import type { SettingsOfServers } from '../../diagnose/judge/with-settings.ts';
import type { Target } from '../../redis/target/index.ts';
import type { Tools } from '../servers/tools.ts';
import type { Operation } from './operation.ts';

/** A value that a person may give: `rediscue run delete-keys 'cache:*'`, or `--set to=512mb`. */
interface Parameter {
  what: string;
  example: string;
  /** Without a default, the runbook chooses one that fits. */
  isRequired?: true;
  /** It is one of the servers of the target. */
  isServer?: true;
}

/** What is known when a plan is made. Nothing has been changed yet. */
export interface Situation {
  project: string;
  target: Target;
  /** What the diagnosis saw of the target. */
  view: TargetView;
  /** A second diagnosis, which asks as the administrator where a server rejects the app. */
  viewAsAdmin(): Promise<TargetView>;
  all: ProjectView;
  /** Root causes of the target that the runbook is for, the worst first. */
  causes: readonly PresentCause[];
  /** The same for another runbook, which is a part of this one. */
  causesFor(runbook: Runbook): readonly PresentCause[];
  /** Problems that Redis would have if its servers had other settings, and hasn't now. */
  foresee(settings: SettingsOfServers): readonly PresentCause[];
  /** For questions only: a plan changes nothing. */
  tools: Pick<
    Tools,
    'project' | 'server' | 'hold' | 'program' | 'environment' | 'signal' | 'progress' | 'onlyReads' | 'atEnd'
  >;
}

export interface PresentCause {
  key: string;
  code: CauseCode;
  summary: string;
  /** The servers that it is about. */
  subjects: readonly string[];
  /** Values that its fix gives the runbook. */
  given?: Readonly<Record<string, string>> | undefined;
}

/** Who has to log in with a new password, before the run may say that clients work. */
export interface Logins {
  servers: readonly string[];
  /** Empty: a person restarts the apps later, so there is nobody to wait for. */
  apps: readonly LoginApp[];
  /** The variable that has only the password, if the apps don't get it in a URL. */
  variable?: string;
}

export interface LoginApp {
  /** Absent for the app that `app.restart` restarts. */
  compose?: { project: string; service: string };
  usesOtherRedis?: boolean;
}

/** The command that replaces the container of a server. */
export interface NextStep {
  server: string;
  command: string;
}

export interface PlannedLoss {
  /** A sentence. */
  what: string;
  /** The whole command that accepts it. */
  command: string;
}

export interface Plan {
  /** `Free memory on cache-1`. */
  title: string;
  operations: readonly Operation[];
  /** What a person should know before saying yes. */
  notes?: readonly string[];
  /** This user probably lacks the rights for a step. A note says which. */
  needsSudo?: boolean;
  /** Data that the run gives up, unless a value has accepted that already. `--yes` alone doesn't. */
  loss?: PlannedLoss | undefined;
  /** More notes, which the result repeats: what the run leaves out, or doesn't know. */
  caveats?: readonly string[];
  /** The problem stays until a person takes the steps in `caveats`, so the result doesn't claim or check its end. */
  needsNextSteps?: boolean;
  /** It fixes only this server, so the same problem may stay on the others. */
  onlyServer?: string;
  /** Those of the notes that its steps have added. */
  warnings?: readonly string[];
  /** Changes to files that no step can make, so that a restart undoes the run. It exits with 1 then. */
  unsaved?: readonly string[];
  /** Those changes, as lines of a diff. */
  diff?: readonly string[];
  /** Containers that keep their old options until they are replaced. */
  next?: readonly NextStep[];
  /** The guard waits for these after the last step. */
  logins?: Logins | undefined;
  /** Names of the runbooks whose steps it has. */
  included?: readonly string[];
}

export interface Runbook<Made extends Plan = Plan> {
  name: string;
  /** One line for lists. */
  what: string;
  /** Root causes that it fixes. */
  fits: readonly CauseCode[];
  /** Targets that differ only in their database are one target for it. */
  isForAllDatabases?: true;
  /** It needs a target that an app uses or a person has named. */
  changesKeys?: true;
  /** How long it takes, with the time to read the plan. */
  minutes: number;
  owner: string;
  /** When somebody last checked that it is still right, as `2026-12-21`. */
  reviewed: string;
  parameters: Readonly<Record<string, Parameter>>;
  /** It changes what a provider hosts, and needs no Redis of this project. */
  isAboutService?: true;
  /** On a cluster, it must reach every node that runs. It names the servers that it doesn't reach. */
  isForEveryNode?: true;
  /** If a step fails, or Redis has a new problem afterwards, all of it is undone by itself. */
  isWhole?: true;
  /** A secret that a person types: the parameter `for` then names the variable with it. Null: it isn't needed. */
  asks?: { for: string; question(given: Readonly<Record<string, string>>): string | null };
  /** Throws `run/not-possible` if it can't help, and `run/bad-parameter`. */
  plan(situation: Situation, given: Readonly<Record<string, string>>): Promise<Made>;
}

/** Names of values that a runbook doesn't take, or needs as well. */
export function wrongValues({ parameters }: Runbook, given: Readonly<Record<string, string>>) {
  const known = Object.entries(parameters);
  return {
    unknown: Object.keys(given).filter((name) => !Object.hasOwn(parameters, name)),
    missing: known.flatMap(([name, { isRequired }]) => (isRequired && given[name] === undefined ? [name] : [])),
  };
}

/** Types a runbook file. */
export const defineRunbook = <Made extends Plan>(runbook: Runbook<Made>): Runbook<Made> => runbook;
