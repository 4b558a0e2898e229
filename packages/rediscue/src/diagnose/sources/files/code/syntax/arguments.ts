import { bindGrown, type Cursor, inside, isOver, isSign, isWord, peek, spanTo } from './cursor.ts';
import { declared } from './functions.ts';
import { loopAt } from './loops.ts';
import type { Argument, Call, Node, Table } from './tree.ts';

/** Longer lists are data. */
const maxGiven = 2_000;

/** Arguments or entries up to the end of their brackets. `isLine`: up to the end of the statement, without brackets. */
export function parseArguments(c: Cursor, isLine = false): Argument[] {
  const found: Argument[] = [];
  const isDone = () => (isLine ? isOver(c) : c.at >= c.end);
  while (!isDone()) {
    const start = c.at;
    if (!isSign(peek(c), ',') && !isSign(peek(c), ';')) {
      const given = givenAt(c);
      if (found.length < maxGiven) found.push(given);
    }
    // Skip syntax that isn't understood. Calls inside it still count.
    if (isLine && !isSign(peek(c), ',')) break;
    while (!isDone() && !isSign(peek(c), ',') && c.at > start) {
      const at = c.at;
      // `tuple(node.split(":")) for node in nodes`.
      const isLoop = isWord(peek(c), 'for') && c.grammar.blocks === 'indentation';
      const loop = isLoop ? found.at(-1) : undefined;
      if (loop) {
        c.at += 1;
        loopAt(c, loop);
        loop.to = c.tokens[c.at - 1]?.to ?? loop.to;
      } else c.expression();
      if (c.at === at) c.at += 1;
    }
    if (!isDone()) c.at += 1;
  }
  return found;
}

function givenAt(c: Cursor): Argument {
  const first = peek(c);
  const from = first?.from ?? c.source.text.length;
  const isSpread = first?.kind === 'sign' && /^(?:\*|\*\*|\.\.\.|\.\.|&)$/.test(first.text);
  if (isSpread) c.at += 1;
  const method = isSpread ? null : methodAt(c, from);
  if (method) return method;
  const label = isSpread ? null : labelAt(c);
  if (label !== null) return valueBehind(c, label, from);
  const value = c.expression();
  const next = peek(c);
  if (!isSign(next, '=>') && !isSign(next, ':')) return { key: null, value, isSpread, ...spanTo(c, from) };
  c.at += 1;
  return valueBehind(c, value.kind === 'text' ? value.text : keyOf(value), from);
}

/** `{ host() { … }, async url() { … }, get port() { … } }`. */
function methodAt(c: Cursor, from: number): Argument | null {
  if (!c.grammar.isScript) return null;
  let at = 0;
  while (/^(?:async|get|set|static|\*)$/.test(peek(c, at)?.text ?? '') && !/^[(:,]$/.test(peek(c, at + 1)?.text ?? ','))
    at += 1;
  const name = peek(c, at);
  const behind = c.tokens[(c.partner[c.at + at + 1] ?? c.end) + 1];
  const isMethod =
    (name?.kind === 'word' || name?.kind === 'text') &&
    !/^(?:function|if|for|while|switch|catch)$/.test(name.text) &&
    isSign(peek(c, at + 1), '(') &&
    (isSign(behind, '{') || (isSign(behind, ':') && at > 0));
  if (!isMethod) return null;
  c.at += at + 1;
  const value = declared(c, '', from);
  const [text = ''] = name.pieces;
  return { key: name.kind === 'word' ? name.text : `${text}`, value, isSpread: false, ...spanTo(c, from) };
}

/** The key is no text itself: `Addr: …` in Go, `HOST => …` in PHP. */
const keyOf = (value: Node): string | null => (value.kind === 'name' ? value.name : null);

/** `name:`, `name =` or `"name":`. The cursor moves past it. */
function labelAt(c: Cursor): string | null {
  const token = peek(c);
  const next = peek(c, 1);
  if (token?.kind !== 'word' && token?.kind !== 'text' && token?.kind !== 'symbol') return null;
  const [only = ''] = token.pieces;
  const text = token.kind === 'word' ? token.text : only;
  const isLabel =
    (isSign(next, ':') && (token.kind !== 'text' || next?.isClose === true)) ||
    (token.kind === 'word' && isSign(next, '='));
  if (!isLabel || typeof text !== 'string' || token.pieces.length > 1) return null;
  c.at += 2;
  return text;
}

function valueBehind(c: Cursor, key: string | null, from: number): Argument {
  const outer = c.holder;
  c.holder = key ?? outer;
  const next = peek(c);
  // `{ url: }` is short for `{ url: url }`.
  const value: Node =
    key !== null && (!next || isSign(next, ','))
      ? { kind: 'name', name: key, scope: c.scope, ...spanTo(c, from) }
      : c.expression();
  c.holder = outer;
  return { key, value, isSpread: false, ...spanTo(c, from) };
}

export function callOf(c: Cursor, callee: Node, given: Argument[], from: number, isNew: boolean): Call {
  const call: Call = {
    kind: 'call',
    callee,
    given,
    isNew,
    block: null,
    scope: c.scope,
    holder: c.holder,
    ...spanTo(c, from),
  };
  c.source.calls.push(call);
  if (callee.kind === 'member' && c.grammar.grows?.has(callee.name)) bindGrown(c, callee.of, given[0]?.value ?? null);
  return call;
}

/** The table that begins with the bracket at the cursor. */
export function tableOf(c: Cursor, from: number, type: Node | null): Table {
  const { holder, scope } = c;
  const isNamed = c.grammar.isScript && isSign(peek(c), '{');
  const given = inside(c, () => parseArguments(c));
  // `{ client }` is short for `{ client: client }`.
  const entries = isNamed
    ? given.map((each) =>
        each.key === null && each.value.kind === 'name' && !each.isSpread ? { ...each, key: each.value.name } : each,
      )
    : given;
  const table: Table = { kind: 'table', type, entries, scope, holder, ...spanTo(c, from) };
  c.source.tables.push(table);
  return table;
}
