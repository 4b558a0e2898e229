/** Finds the env files that source code loads by literal names. A computed name or a choice counts for nothing. */

/** One call of a loader. */
export interface LoadCall {
  /** The paths that it loads together, as they are written. */
  paths: string[];
  /** It names no file, so the library takes the `.env` of the working folder. */
  isDefault: boolean;
  /** It is a statement of its own at the top level, so it runs whenever its file does. */
  isTopLevel: boolean;
}

const heads = [
  String.raw`dotenv\w*(?:['"]\))?\.(?:config|configDotenv|load|load!|overload|overload!)`,
  'loadEnvFile|ConfigModule\\.forRoot|load_dotenv',
].join('|');
const onImport = /dotenv\/(?:config|load)(?:\.js)?['"]/gi;
/** Pydantic's setting, which is no call. */
const setting = /\b_?env_file['"]?\s*[=:](?!=)/g;
/** Libraries that take options: only these name a file. */
const pathOption = /\b(?:path|envFilePath)\b\s*:?/;

const text = /(['"`])((?:\$\{[^{}]*\}|\{[^{}\n]*\}|(?!\1)[^\n])*)\1/g;
/** What may stand between literal paths: a list, and a folder that is joined to them. */
const plain = /\b(?:path\.)?(?:join|resolve)\(|\b__dirname\b|\b[A-Z][A-Z_]* \/|[\s,()]/g;
const statement = /^(?:(?:const|let|var) \w+ = )?(?:(?:import|require)[ (]['"](?:@dotenvx\/)?|process\.)?$/;

/** The calls in one source file. */
export function loadCallsIn(source: string): LoadCall[] {
  if (!/dotenv|loadEnvFile|ConfigModule|env_file/i.test(source)) return [];
  const code = source.replace(/^[ \t]*\/\*[\s\S]*?\*\/|(?:^|[ \t])(?:\/\/|# ).*$|^[ \t]*#.*$/gm, '');
  const head = new RegExp(`(?:${[heads, ...importedNames(code)].join('|')})(?:\\(|(?<=Dotenv\\.\\w+!?)(?=\\s))`, 'gi');
  const found = [
    ...[...code.matchAll(onImport)].map(({ index }) => ({ index, path: '' })),
    ...[...code.matchAll(setting)].map(({ index, 0: word }) => ({ index, path: valueAt(code, index + word.length) })),
    ...[...code.matchAll(head)].map(({ index, 0: word }) => ({ index, path: pathOf(code, index + word.length) })),
  ];
  return found.map(({ index, path }) => {
    const before = code.slice(code.lastIndexOf('\n', index) + 1, index);
    // Ruby may have its condition at the end of the line.
    const isTopLevel = statement.test(before) && !/^.*(?:\b(?:if|unless|or)\b|\|\|)/.test(code.slice(index));
    const isDefault = path.trim() === '';
    return { paths: isDefault ? ['.env'] : literalsIn(path), isDefault, isTopLevel };
  });
}

/** None if the expression is more than a path or a list of paths. */
function literalsIn(expression: string): string[] {
  const literals = [...expression.matchAll(text)].map(([, , each = '']) => each);
  const isPlain = /^(?:\[\])?$/.test(expression.replace(text, '').replace(plain, ''));
  // A literal that is a folder belongs to only one of the paths.
  return isPlain && literals.every((each) => /\.env/.test(each)) ? literals : [];
}

/** `import { config as loadEnv } from 'dotenv'` */
function importedNames(code: string): string[] {
  const lists = code.matchAll(/\{([^{}]*)\}\s*(?:from\s*|=\s*require\()['"](?:@dotenvx\/)?dotenvx?['"]/g);
  return [...lists].flatMap(([, list = '']) => {
    const [isImported, name = 'config'] = /\bconfig\b(?:\s*(?:as|:)\s*(\w+))?/.exec(list) ?? [];
    return isImported ? `(?<![\\w.])${name}` : [];
  });
}

/** The part of a call's arguments that names files. Empty if none does. */
function pathOf(code: string, from: number): string {
  const given = valueAt(code, from, true).trim();
  if (given.startsWith('{')) {
    const option = pathOption.exec(given);
    if (option === null) return /\.\.\.|ignoreEnvFile/.test(given) ? 'unknown' : '';
    return option[0].endsWith(':') ? valueAt(given, option.index + option[0].length) : option[0];
  }
  return given.replace(/,?\s*\b(?:override|overwrite|verbose|encoding)\s*[=:]\s*[\w'"-]+|^find_dotenv\(\)/g, '');
}

/** The expression that starts here. It ends with its line, its enclosing bracket or, unless `isList`, a comma. */
function valueAt(code: string, from: number, isList = false): string {
  const rest = code.slice(from, from + 2000);
  const isInBrackets = code[from - 1] === '(';
  let depth = 0;
  for (const { index, 0: mark } of rest.matchAll(/(['"`]).*?\1|[()[\]{},;]|\n(?!\s*[?:.|])/g)) {
    if (/^[([{]$/.test(mark)) depth += 1;
    else if (/^[)\]}]$/.test(mark)) depth -= 1;
    const endsLine = mark === '\n' && !isInBrackets && (isList || rest.slice(0, index).trim() !== '');
    if (depth < 0 || (depth === 0 && (endsLine || mark === ';' || (mark === ',' && !isList))))
      return rest.slice(0, index);
  }
  return rest;
}
