/** Finds the calls by which source code loads env files. What it can't follow stays uncertain. */

/** One call of a loader. */
export interface LoadCall {
  /** File names, with `*` for a part that is computed. Null: the path can't be read here, so it may be any file. */
  names: string[] | null;
  /** It names no file, so the library takes the `.env` of the working folder. */
  isDefault: boolean;
  /** It loads all of these whenever the code runs. Otherwise a condition decides. */
  isCertain: boolean;
  /** The conditions under which it loads all of these. Calls that have the same ones run together. */
  condition?: string;
}

const heads = [
  String.raw`dotenv\w*(?:['"]\))?\.(?:config|configDotenv|load|load!|overload|overload!|read)`,
  'loadEnvFile|ConfigModule\\.forRoot|load_dotenv|dotenv_values|read_env',
  String.raw`dotenvy?::(?:dotenv|from_filename|from_path)\w*|Dotenv::create\w+`,
].join('|');
const onImport = /dotenv\/(?:config|load|autoload)(?:\.js)?['"]/gi;
/** Pydantic's setting, which is no call. */
const setting = /\b_?env_file['"]?\s*[=:](?!=)/g;
/** Libraries that take options: only these name a file. */
const pathOption = /\b(?:path|envFilePath)\b\s*:?/;

const computed = /[$#]?\{[^{}\n]*\}|%[sv]|\$\w+/g;
const concatenated = /(\.env[._-]?)(['"])\s*[+.]\s*[\w$.]*(?:\((?:[^()]|\([^()]*\))*\)|\[[^\]]*\])?/g;
const text = /(['"`])((?:\$\{[^{}]*\}|\{[^{}\n]*\}|(?!\1)[^\n])*)\1/g;
const fileName = /^(?:\.env(?:[._*-][\w.*-]*)?|[\w.*-]+\.env)$/;
const choice =
  /\?|\|\||&&|\b(?:if|or|find|detect|first|next|getenv|Getenv|environ|ENV|slice|pop|shift)\b|\.env\b|\]\s*\[/;
/** `files[mode]` is a choice too. */
const lookUp = /\w\[[^\d\]]/;

/** The calls in one source file. */
export function loadCallsIn(source: string): LoadCall[] {
  if (!/dotenv|loadEnvFile|ConfigModule|read_env|env_file/i.test(source)) return [];
  const code = source.replace(/^[ \t]*\/\*[\s\S]*?\*\/|(?:^|[ \t])(?:\/\/|# ).*$|^[ \t]*#.*$/gm, '');
  const head = new RegExp(`(?:${[heads, ...importedNames(code)].join('|')})(?:\\(|(?<=Dotenv\\.\\w+!?)(?=\\s))`, 'gi');
  const settings = [...code.matchAll(setting)].map(({ index, 0: word }) => ({
    index,
    path: valueAt(code, index + word.length),
  }));
  // Each class has its own, and the app uses one of them.
  const rivals = new Set(settings.map(({ path }) => path.trim())).size > 1 ? settings.map(({ index }) => index) : [];
  const found = [
    ...[...code.matchAll(onImport)].map(({ index }) => ({ index, path: '' })),
    ...settings,
    ...[...code.matchAll(head)].map(({ index, 0: word }) => ({ index, path: pathOf(word, code, index + word.length) })),
  ].map((each) => ({ ...each, guards: guardsOf(code, each.index) }));
  // `if (exists(file))` only skips a missing file, unless another branch loads one in its place.
  const hasBranches = found.some(({ guards }) => guards.some((line) => /\b(?:else|elif|elsif)\b/.test(line)));
  const first = Math.min(...found.map(({ index }) => index));
  return found.map(({ index, path, guards }) => {
    // After a call, the code may leave its function or its loop.
    const before = code.slice(code.lastIndexOf('\n', first) + 1, index);
    const isLeft = (index > first && /\breturn\b/.test(before)) || /^(?:.*\n){0,2}.*\bbreak\b/.test(code.slice(index));
    const mayBeSkipped = isLeft || rivals.includes(index);
    const isReached = !mayBeSkipped && guards.every((line) => !hasBranches && isExistenceTest(line));
    const guarded = !mayBeSkipped && guards.length > 0 && { condition: guards.join('\n') };
    if (path.trim() === '') return { names: ['.env'], isDefault: true, isCertain: isReached, ...guarded };
    const whole = withValues(withStars(path), code, 3);
    const names = [...whole.matchAll(text)].map(([, , each = '']) => each.replace(/^.*[/\\]/, ''));
    const files = names.filter((name) => fileName.test(name));
    const isChoice = [choice, lookUp].some((each) => each.test(whole.replace(text, '""')));
    // `process.env.ENV_FILE || '.env'` may be any file.
    const isOpen = files.length === 0 || (isChoice && files.length === 1 && !files[0]?.includes('*'));
    return {
      names: isOpen ? null : files,
      isDefault: false,
      isCertain: isReached && !isChoice,
      ...(!isChoice && guarded),
    };
  });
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
function pathOf(head: string, code: string, from: number): string {
  const given = valueAt(code, from, true).trim();
  if (given.startsWith('{')) {
    const option = pathOption.exec(given);
    if (option === null) return /\.\.\.|ignoreEnvFile/.test(given) ? 'unknown' : '';
    return option[0].endsWith(':') ? valueAt(given, option.index + option[0].length) : option[0];
  }
  // After its folder, PHP's library takes the first file of a list that exists, unless `false` follows.
  if (/::create/.test(head)) {
    const [, names = ''] = /^(?:[^,()]|\([^()]*\))*,(.*)$/s.exec(given) ?? [];
    return /\[/.test(names) && !/\bfalse\b/.test(names) ? `first ${names}` : names;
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

/** Computed parts of file names become `*`. */
const withStars = (expression: string): string =>
  expression
    .replace(concatenated, '$1*$2')
    .replace(text, (_, __, inner: string) => `"${inner.replace(computed, '*').replace(/['"`]/g, '')}"`);

/** Adds what the variables of an expression are set to in the same file. Several assignments are a choice. */
function withValues(expression: string, code: string, depth: number): string {
  if (depth === 0) return expression;
  const names = new Set(expression.replace(text, '').match(/(?<![\w.])[A-Za-z_]\w*(?![\w(]|\s*[.=:][\w\s])/g));
  const values = [...names].map((name) => {
    const assigned = new RegExp(`(?<![\\w.])${name}(?::[^=\\n]+)?\\s*:?=(?![=>])|\\b${name} (?:of|in|:= range) `, 'g');
    const own = [...code.matchAll(assigned)].map(({ index, 0: word }) => valueAt(code, index + word.length));
    const looped = new RegExp(`(\\[[^\\]]*\\]|\\w+)\\s*\\.(?:forEach|each)\\W+(?:do \\|)?${name}\\b`).exec(code)?.[1];
    const all = [...own, ...(looped ? [looped] : [])].map((each) => withValues(withStars(each), code, depth - 1));
    // A folder that depends on something changes no name.
    return all.some((each) => /"[^"]*\.env/.test(each)) ? all.join(' ? ') : '';
  });
  return [expression, ...values].join(' ');
}

const branch = /\b(?:if|else|elif|elsif|unless|case|when|default(?=:)|catch|except|rescue|or)\b|\|\||&&|\?/;

/** The conditions that a place depends on: those in its line, and in the less indented lines above it. */
function guardsOf(code: string, index: number): string[] {
  const [own = '', ...above] = code.slice(0, index).split('\n').toReversed();
  // Go's `if err := load(); …` always runs the call, and Ruby may have its condition at the end of the line.
  const after = /^.* ((?:if|unless) (?!.*\belse\b).*)/.exec(code.slice(index, index + 500))?.[1] ?? '';
  const lines = [own.replace(/\bif \w+ :?= \w*$/, ''), after];
  let indent = own.search(/\S|$/);
  for (const line of above) {
    const at = line.search(/\S/);
    if (at === -1 || at >= indent) continue;
    indent = at;
    lines.push(line);
  }
  return lines.filter((line) => branch.test(line.replace(text, '')));
}

const isExistenceTest = (line: string): boolean =>
  /exist|is_?file/i.test(line) && !/!|\b(?:not|unless|else|elif|and|or)\b|&&|\|\|/.test(line);
