import { loadParser } from './grammar.cjs';

interface Label {
  operator: string;
  value: string;
}
export type Query =
  | { kind: 'number'; value: number }
  | { kind: 'string' }
  | { kind: 'metric'; name: string; labels: Label[] }
  /** A function, an aggregation, or the minus before an expression. */
  | { kind: 'call'; name: string; args: Query[] }
  | { kind: 'binary'; operator: string; bool: boolean; left: Query; right: Query };

type Node = ReturnType<ReturnType<typeof loadParser>['parse']>['topNode'];

const maxDepth = 100;
const maxLength = 20_000;

/** Parses an expression with the grammar of Prometheus. Null if it is invalid, too long or too deeply nested. */
export function parseQuery(text: string): Query | null {
  if (text.length > maxLength) return null;
  const parser = loadParser().configure({ strict: true });
  try {
    return queryOf(parser.parse(text).topNode, text, 0);
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

function queryOf(node: Node, text: string, depth: number): Query {
  if (depth > maxDepth) throw new SyntaxError('nested too deeply');
  const textOf = (part: Node | null | undefined) => (part ? text.slice(part.from, part.to) : '');
  const operands = (node.getChild('FunctionCallBody') ?? node).getChildren('Expr');
  const args = operands.map((operand) => queryOf(operand, text, depth + 1));
  const [first, second] = args;
  if (node.name === 'StringLiteral') {
    requireClosed(textOf(node));
    return { kind: 'string' };
  }
  if (node.name === 'NumberDurationLiteral') return { kind: 'number', value: numberOf(textOf(node)) };
  if (node.name === 'VectorSelector') {
    const matchers = ['UnquotedLabelMatcher', 'QuotedLabelMatcher'].flatMap(
      (type) => node.getChild('LabelMatchers')?.getChildren(type) ?? [],
    );
    const labels = matchers.map((matcher) => ({
      operator: textOf(matcher.getChild('MatchOp')),
      value: requireClosed(textOf(matcher.getChild('StringLiteral'))).slice(1, -1),
    }));
    return { kind: 'metric', name: textOf(node.getChild('Identifier')), labels };
  }
  if (node.name === 'FunctionCall' || node.name === 'AggregateExpr')
    return { kind: 'call', name: textOf(node.firstChild).toLowerCase(), args };
  if (first === undefined) throw new SyntaxError(`${node.name} has no operand`);
  if (node.name === 'BinaryExpr' && second !== undefined) {
    let sign = operands[0]?.nextSibling;
    while (sign?.type.isSkipped) sign = sign.nextSibling;
    const bool = node.getChild('BoolModifier') !== null;
    return { kind: 'binary', operator: textOf(sign).toLowerCase(), bool, left: first, right: second };
  }
  if (node.name === 'UnaryExpr' && textOf(node.firstChild) === '-')
    return first.kind === 'number' ? { kind: 'number', value: -first.value } : { kind: 'call', name: '-', args };
  // Brackets, ranges, offsets and `@` don't change what is measured.
  return first;
}

/** The grammar is made for editors, and accepts a string without its closing quote. Prometheus doesn't. */
function requireClosed(literal: string): string {
  if (!/^("([^"\\]|\\.)*"|'([^'\\]|\\.)*'|`[^`]*`)$/s.test(literal)) throw new SyntaxError('a string is not closed');
  return literal;
}

/** A duration such as `5m` is NaN. */
const numberOf = (written: string): number => Number(written.replace(/\s/g, '').replace(/inf/i, 'Infinity'));
