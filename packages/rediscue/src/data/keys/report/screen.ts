import type { Paint } from '../../../common/text/paint.ts';

/** The terminal's capabilities. */
export interface Screen {
  colour: boolean;
  unicode: boolean;
  width: number;
}

/** A heading and its lines; nothing where there are none. */
export const section = (title: string, lines: readonly string[], paint: Paint): string[] =>
  lines.length === 0 ? [] : [paint('bold', title), ...lines];
