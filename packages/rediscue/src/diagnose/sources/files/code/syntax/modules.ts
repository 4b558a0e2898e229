import { bind, type Cursor, isOver, isSign, isWord, peek, spanTo } from './cursor.ts';
import { type Node, pathOf } from './tree.ts';

/** `import a, { b as c } from 'x'`, `export { a as b }`, `export * from 'x'`, `export default x`; false for others. */
export function moduleStatement(c: Cursor): boolean {
  const first = peek(c);
  const next = peek(c, 1);
  const isExport = isWord(first, 'export');
  if (!isExport && !isWord(first, 'import')) return false;
  if (isExport && isWord(next, 'default')) return exported(c);
  // `export = x`
  if (isExport && isSign(next, '=')) return exported(c, 'exports');
  if (isExport && !isSign(next, '{') && !isSign(next, '*') && !(isWord(next, 'type') && isSign(peek(c, 2), '{')))
    return false;
  c.at += 1;
  const start = c.at;
  const module = moduleBehind(c);
  const end = c.at;
  c.at = start;
  named(c, end, module, isExport);
  c.at = end;
  return true;
}

/** A default export gets the name `default`, which nothing else can have. */
function exported(c: Cursor, name = 'default'): true {
  c.at += 2;
  const { from } = peek(c) ?? { from: 0 };
  const isDeclared = /^(?:abstract|async|class|function)$/.test(peek(c)?.text ?? '') && peek(c, 1)?.kind === 'word';
  const before = c.source.scopes.length;
  const value = isDeclared ? null : c.expression();
  if (value) bind(c, name, { value, from });
  else {
    c.statement();
    const made = c.source.scopes[before];
    if (made)
      bind(c, 'default', { value: { kind: 'name', name: made.name, scope: c.scope, ...spanTo(c, from) }, from });
  }
  return true;
}

/** The name that an assignment to `module.exports` or `exports.name` exports. `exports` means the whole module. */
export function exportedName(target: Node): string | null {
  const path = target.kind === 'member' ? pathOf(target) : null;
  return path === 'module.exports' ? 'exports' : (/^(?:module\.)?exports\.([\w$]+)$/.exec(path ?? '')?.[1] ?? null);
}

/** The module name after `from`. The cursor moves past the statement. */
function moduleBehind(c: Cursor): string | null {
  let module: string | null = null;
  let depth = 0;
  while (peek(c) && (depth > 0 || !isOver(c) || isSign(peek(c), '}'))) {
    const token = peek(c);
    if (isSign(token, '{') || isSign(token, '(')) depth += 1;
    if (isSign(token, '}') || isSign(token, ')')) depth -= 1;
    const [text = ''] = token?.kind === 'text' ? token.pieces : [];
    if (token?.kind === 'text' && depth === 0) module = typeof text === 'string' ? text : null;
    // `import R = require('x')`
    if (token?.kind === 'text' && isSign(c.tokens[c.at - 1], '(') && typeof text === 'string') module = text;
    c.at += 1;
    if (token?.kind === 'text' && depth === 0) break;
  }
  return module;
}

/** Binds the names up to there. */
function named(c: Cursor, end: number, module: string | null, isExport: boolean): void {
  let isInner = false;
  const add = (name: string, local: string, from: number) => {
    const span = { from, to: from + name.length, source: c.source };
    const own: Node = { kind: 'name', name, scope: c.scope, ...span };
    const value: Node = module === null ? own : { kind: 'import', module, name, ...span };
    if (module !== null || name !== local) bind(c, local, { value, from });
  };
  for (; c.at < end; c.at += 1) {
    const token = peek(c);
    if (isSign(token, '{')) isInner = true;
    if (isSign(token, '}')) isInner = false;
    const isName = token?.kind === 'word' || isSign(token, '*') || (token?.kind === 'text' && isInner);
    if (!token || !isName || (isWord(token, 'from') && peek(c, 1)?.kind === 'text')) continue;
    if (isWord(token, 'type') && (isSign(peek(c, 1), '{') || peek(c, 1)?.kind === 'word')) continue;
    if (isWord(token, 'require')) break;
    const [piece = token.text] = token.pieces;
    const name = typeof piece === 'string' ? piece : '';
    const isRenamed = isWord(peek(c, 1), 'as');
    const local = isRenamed ? (peek(c, 2)?.text ?? name) : name;
    if (isRenamed) c.at += 2;
    // `import a` is what the module exports by default; `import R = require('x')` is all of it.
    const isWhole = isSign(peek(c, 1), '=');
    const outer = isWhole ? '*' : 'default';
    add(isInner || name === '*' || isExport ? name : outer, local, token.from);
  }
}
