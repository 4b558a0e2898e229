/** The form of a string literal: its delimiters, and its interpolation. */
export interface TextForm {
  /** Sticky. Named groups: `id` ends a text that begins in the next line. */
  open: RegExp;
  /** The closing delimiter. A bracket means the one that matches the opening bracket. If empty, `id` decides. */
  close: string;
  /** `all`: `\n` and its like; `quotes`: the closing quote and the backslash alone; `doubled`: `""` is one quote. */
  escapes: 'all' | 'quotes' | 'doubled' | 'none';
  /** Sticky: begins an interpolated expression that ends at the matching brace: `${`, `#{`. */
  hole?: RegExp;
  /**
   * Sticky: a name that is interpolated without brackets, such as `$host`. The first group, if any, omits the prefix.
   */
  name?: RegExp;
  /** It may span several lines. */
  isLong?: true;
  /** It begins only where a value may stand: `/x/` is a pattern, `a / b` is a division. */
  isValueOnly?: true;
  /** `%w[a b]` is a list; a regular expression and a document are no texts. */
  is?: 'words' | 'other' | 'symbol';
}

type Words = ReadonlySet<string>;

/** The syntax that differs between languages. Everything else is parsed the same way. */
export interface Grammar {
  /** Sticky. */
  comments: readonly RegExp[];
  texts: readonly TextForm[];
  /** Sticky: a name, with the punctuation that belongs to it. */
  word: RegExp;
  /** Code is only between these markers: `<?php` and `?>`. */
  island?: { open: RegExp; close: string };
  /** How statements are held together: `{ … }`, by indentation, or up to `end`. */
  blocks: 'braces' | 'indentation' | 'end';
  /** A statement ends with its line. */
  endsWithLine: boolean;
  /** Operators for member access, and for joining strings. */
  member: Words;
  join: Words;
  /** Operators and methods that add to a text where it is: `url << path`, `url.push_str(path)`. */
  grows?: Words;
  /** `Type name = value`. */
  typeFirst?: true;
  /** `f x, y` calls without brackets. */
  bareCalls?: true;
  /** The last value of a function is what it returns. */
  returnsLast?: true;
  /** `Type{Field: value}` makes a value of that type. */
  typedTables?: true;
  /** The word that makes a table of the round brackets behind it: `array('a' => 1)`. */
  tableWord?: string;
  /** With `end`: words that open a block, at the next line or at once. */
  opens?: { later: Words; now: Words };
  /** `{` where a value may stand begins a function, not a table. */
  braceIsFunction?: true;
  /** An assignment within a function makes a name of its own. */
  assignsLocally?: true;
  /** `x => …` is a function. */
  arrows?: true;
  /** `new Type { Name = value }` sets its members. */
  initializers?: true;
  /**
   * As in JavaScript: `x => …` is a function, `{ a }` a table with that name, files are modules with `import` and
   * `export`, and names are only seen in their own file.
   */
  isScript?: true;
  /** Conditions stand in brackets, and a single statement may follow them. */
  bracketedHeads?: true;
  /** Between the braces of a type are fields, each with a type and perhaps a tag. */
  taggedFields?: true;
  /** Words before a value and what it is compared with, each with a value of its own: `match x { A => 1, b => b }`. */
  arms?: Words;
  /** Words that declare. */
  functions: Words;
  types: Words;
  /** Words before a declaration that change nothing here: `static`, `val`. */
  modifiers: Words;
  /** Words that begin an import, up to the end of the statement. */
  imports: Words;
}

export const words = (text: string): Words => new Set(text.split(' '));

/** Comments and texts of languages in the family of C. */
export const slashComments: readonly RegExp[] = [/\/\/[^\n]*/y, /\/\*[\s\S]*?(?:\*\/|$)/y];
export const name = /[\p{L}_][\p{L}\p{N}_]*/uy;
