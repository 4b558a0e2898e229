/** How a program reads an env file, where programs differ. */
export interface EnvSyntax {
  /** The comment that ends an unquoted value. A blank between `=` and the value is part of the text. */
  comment: RegExp;
  /** Quotes that protect everything in them. */
  quotes: string;
  /** `NAME: value` is an assignment, too. */
  colon: boolean;
  /** Escape sequences in double quotes. */
  escapes: Readonly<Record<string, string>>;
  /** A backslash before any other character there. */
  otherEscapes: 'kept' | 'dropped';
  /** Characters that a backslash protects in single quotes. */
  escapesInSingle: string;
  /** Whether `${NAME}` is replaced. */
  braces: boolean;
  /** `$NAME`: never replaced, only if NAME is set, or always. */
  bare: 'kept' | 'if-set' | 'replaced';
  /** Quotes in which no variable is replaced. */
  literal: string;
  /** White space at the ends that doesn't belong to the value. */
  blank: 'any' | 'ascii';
  /** The effect of a byte order mark: it is skipped, taken as part of the first line, or the file is refused. */
  mark: 'skipped' | 'first-line-lost' | 'refused';
}

const lines = { n: '\n', r: '\r' };
const common = { ...lines, t: '\t', '"': '"', '\\': '\\' };
const anywhere = /#.*$/;

/**
 * The syntax that most programs agree on. Where they differ, it follows the author's intent: `#` belongs to a password,
 * `\\` is one backslash, and `$` is a dollar sign unless a variable has that name.
 */
export const usual: EnvSyntax = {
  comment: /(^|[^\S\n])#.*$/,
  quotes: '"\'`',
  colon: false,
  escapes: common,
  otherEscapes: 'kept',
  escapesInSingle: '',
  braces: true,
  bare: 'if-set',
  literal: "'`",
  blank: 'any',
  mark: 'skipped',
};

const node: EnvSyntax = { ...usual, comment: anywhere, escapes: { n: '\n' }, braces: false, bare: 'kept' };
const dotenv: EnvSyntax = { ...node, colon: true, escapes: lines };
const ruby: EnvSyntax = {
  ...usual,
  comment: anywhere,
  quotes: '"\'',
  colon: true,
  escapes: lines,
  otherEscapes: 'dropped',
  bare: 'replaced',
  blank: 'ascii',
};

/** The syntax of each program. `syntax.test.ts` has the programs' own answers. */
export const syntaxes = {
  usual,
  /** `node --env-file`. */
  node: { ...node, blank: 'ascii', mark: 'first-line-lost' },
  /** The package `dotenv` alone. */
  dotenv,
  /** `dotenv` with `dotenv-expand`, as in Next.js and Vite. */
  dotenvExpand: { ...dotenv, braces: true, bare: 'replaced', literal: '' },
  pythonDotenv: {
    ...usual,
    comment: /[^\S\n]#.*$/,
    quotes: '"\'',
    escapes: { ...common, "'": "'" },
    escapesInSingle: "\\'",
    bare: 'kept',
    literal: '',
    mark: 'first-line-lost',
  },
  djangoEnviron: {
    ...usual,
    comment: anywhere,
    quotes: "'",
    escapes: { n: '\\n', r: '\\r', t: '\\t', $: '$' },
    otherEscapes: 'dropped',
    braces: false,
    blank: 'ascii',
    mark: 'first-line-lost',
  },
  symfony: {
    ...usual,
    quotes: '"\'',
    escapes: { ...lines, '"': '"', '\\': '\\' },
    bare: 'replaced',
    blank: 'ascii',
    mark: 'refused',
  },
  phpdotenv: { ...usual, comment: anywhere, quotes: '"\'', bare: 'kept', blank: 'ascii' },
  ruby,
  godotenv: { ...ruby, comment: /[^\S\n]#.*$/, bare: 'if-set', blank: 'any' },
} as const satisfies Readonly<Record<string, EnvSyntax>>;

export type SyntaxName = keyof typeof syntaxes;
