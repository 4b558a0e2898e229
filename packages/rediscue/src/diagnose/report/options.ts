import type { Report } from './contract.ts';

/** What the reader's screen can show and how much of it is wanted. Only the text renderer uses most of it. */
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
  /** Warnings fail the run, so none is folded away. */
  failsOnWarnings?: boolean;
  /** False: no command of ours makes the changes, so a person does. */
  canFix?: boolean;
  /** The project's folder, if the reader is in another one: runbooks run in the project. */
  elsewhere?: string;
  /** Where the project is in its repository, with `/` at its end: code hosts look for files from the root on. */
  within?: string;
  /** What the manual says of a code, for formats that carry it along. */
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
