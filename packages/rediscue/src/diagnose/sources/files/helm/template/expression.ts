/** An expression of Go's templates: a term, or a call whose first word is a function. */
export type Expression =
  | { is: 'value'; value: unknown }
  /** `.a.b`, `$.a`, `$name.a`. Without a variable, it begins at the dot. */
  | { is: 'field'; variable: string | null; path: readonly string[] }
  /** `(index .Values "redis-ha").enabled` */
  | { is: 'member'; of: Expression; path: readonly string[] }
  | { is: 'call'; name: string; given: readonly Expression[] }
  /** A field that is a function: `.Capabilities.APIVersions.Has "v1"`. */
  | { is: 'method'; of: Expression; given: readonly Expression[] };

/** Thrown for syntax that can't be read or isn't supported. The whole file is then left out. */
export class NotRendered extends Error {}

interface Token {
  text: string;
  /** No space separates it from the previous token. */
  isGlued: boolean;
}

const token = /(\s*)("(?:\\.|[^"\\])*"|`[^`]*`|-?\d[\w.]*|[|()]|\$\w*(?:\.\w+)*|(?:\.\w+)+|\.|[A-Za-z_]\w*)/y;

function tokensOf(text: string): Token[] {
  const found: Token[] = [];
  token.lastIndex = 0;
  while (token.lastIndex < text.length) {
    const from = token.lastIndex;
    const match = token.exec(text);
    if (match === null) {
      if (text.slice(from).trim() === '') break;
      throw new NotRendered(text);
    }
    found.push({ text: match[2] ?? '', isGlued: match[1] === '' && from > 0 });
  }
  return found;
}

/** `a b | c`: each call gets the previous result as its last argument. */
export function expressionOf(text: string): Expression {
  const tokens = tokensOf(text);
  let next = 0;
  const pipeline = (): Expression => {
    let value = call([]);
    while (tokens[next]?.text === '|') {
      next += 1;
      value = call([value]);
    }
    return value;
  };
  const call = (last: readonly Expression[]): Expression => {
    const first = tokens[next]?.text ?? '';
    const isName = /^[A-Za-z_]/.test(first) && !/^(?:true|false|nil)$/.test(first);
    if (isName) next += 1;
    const terms: Expression[] = [];
    while (next < tokens.length && !/^[|)]$/.test(tokens[next]?.text ?? '')) terms.push(term());
    const given = [...terms, ...last];
    if (isName) return { is: 'call', name: first, given };
    const [of, ...others] = given;
    if (of === undefined) throw new NotRendered(text);
    return others.length === 0 ? of : { is: 'method', of, given: others };
  };
  const term = (): Expression => {
    const { text: own = '' } = tokens[next] ?? {};
    next += 1;
    let found: Expression;
    if (own === '(') {
      found = pipeline();
      if (tokens[next]?.text !== ')') throw new NotRendered(text);
      next += 1;
    } else found = single(own);
    const after = tokens[next];
    if (own !== '(' || !after?.isGlued || !after.text.startsWith('.')) return found;
    next += 1;
    return { is: 'member', of: found, path: after.text.slice(1).split('.') };
  };
  const all = pipeline();
  if (next < tokens.length) throw new NotRendered(text);
  return all;
}

function single(text: string): Expression {
  const value = (own: unknown): Expression => ({ is: 'value', value: own });
  if (text.startsWith('`')) return value(text.slice(1, -1));
  if (text.startsWith('"')) return value(unescaped(text));
  if (/^-?\d/.test(text)) return value(Number(text));
  if (text === 'true' || text === 'false') return value(text === 'true');
  if (text === 'nil') return value(null);
  const [head = '', ...path] = text.split('.');
  if (text.startsWith('$')) return { is: 'field', variable: head, path };
  if (text.startsWith('.')) return { is: 'field', variable: null, path: path.filter((key) => key !== '') };
  return { is: 'call', name: text, given: [] };
}

function unescaped(text: string): string {
  try {
    return JSON.parse(text);
  } catch {
    throw new NotRendered(text);
  }
}
