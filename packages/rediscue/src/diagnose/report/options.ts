import type { Report } from './contract.ts';

/** The screen's capabilities and the wanted level of detail. Most options apply only to the text renderer. */
export interface RenderOptions {
  colour: boolean;
  /** Symbols and dashes beyond ASCII. */
  unicode: boolean;
  /** Columns. */
  width: number;
  /** Codes, evidence, every fix, and the six areas. */
  verbose: boolean;
  /**
   * The command that made this report, ready for one more option; null if it can't be repeated as it was typed. Without
   * it: `rediscue diagnose` or `rediscue audit`.
   */
  again?: string | null;
  /** The command that probably starts the project's app. */
  startCommand?: string | null;
  /** The environment that `--env` names. */
  environment?: string;
  /** Warnings fail the run, so none is folded away. */
  failsOnWarnings?: boolean;
  /** False: no command of ours makes the changes, so a person does. */
  canFix?: boolean;
  /** The project's folder, if the reader is in another one: runbooks run in the project. */
  elsewhere?: string;
  /** The project's path in its repository, ending in `/`: code hosts resolve files from the repository's root. */
  within?: string;
  /** The manual's entry for a code, for formats that include it. */
  manual?: (code: string) => ManualEntry | null;
}

export interface ManualEntry {
  title: string;
  meaning: string;
  advice: string;
}

/** Renders a report. Pure: the same text for the same report. */
export type Render = (report: Report, options: RenderOptions) => string;

/** The command with one more option, which has to come before the app's own command. */
export const withOption = (again: string, option: string): string =>
  again.includes(' -- ') ? again.replace(' -- ', ` ${option} -- `) : `${again} ${option}`;

export const plain: RenderOptions = { colour: false, unicode: true, width: 100, verbose: false };
