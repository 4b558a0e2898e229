import { measureOf, metricsOf } from './direction.ts';
import { parseQuery, type Query } from './parse.ts';

/** Comparisons, and what they are when their sides change places. */
const comparisons = new Map<string, { turned: string; holds: (value: number, bound: number) => boolean }>([
  ['==', { turned: '==', holds: (value, bound) => value === bound }],
  ['!=', { turned: '!=', holds: (value, bound) => value !== bound }],
  ['<', { turned: '>', holds: (value, bound) => value < bound }],
  ['>', { turned: '<', holds: (value, bound) => value > bound }],
  ['<=', { turned: '>=', holds: (value, bound) => value <= bound }],
  ['>=', { turned: '<=', holds: (value, bound) => value >= bound }],
]);

/**
 * Why an alert's expression holds while all is healthy; null where it does not, or where that is not certain. An
 * expression is judged by its only comparison. It may also have a condition on traffic.
 */
export function whyInverted(expr: string): string | null {
  const query = parseQuery(expr);
  return query && judged(query);
}

function judged(query: Query): string | null {
  if (query.kind === 'metric')
    return measureOf(query)?.kind === 'switch'
      ? `${query.name} has a value as long as Prometheus reads it, also while it is 1: compare it with 0`
      : null;
  if (query.kind !== 'binary') return null;
  const { operator, left, right } = query;
  if (operator === 'and') {
    if (isTraffic(right)) return judged(left);
    return isTraffic(left) ? judged(right) : null;
  }
  const comparison = comparisons.get(operator);
  if (query.bool || !comparison) return null;
  if (right.kind === 'number') return compared(left, operator, right.value);
  return left.kind === 'number' ? compared(right, comparison.turned, left.value) : null;
}

function compared(side: Query, operator: string, bound: number): string | null {
  const measure = measureOf(side);
  if (!measure || !Number.isFinite(bound)) return null;
  const { direction, kind, scale, what } = measure;
  if (kind === 'switch') {
    const holds = (value: number) => comparisons.get(operator)?.holds(value, bound);
    return scale === 1 && holds(1) && !holds(0) ? `${what} is 1 when all is healthy` : null;
  }
  const isBelow = operator.startsWith('<');
  if (kind === 'count') {
    if (operator === '==' && bound === 0) return `${what} is 0 when all is healthy`;
    return operator === '<' && bound > 0 ? `${what} is low when all is healthy` : null;
  }
  if (!isBelow && !operator.startsWith('>')) return null;
  // If the scale is unknown, a bound above 1 is taken as a percentage.
  const share = bound / (scale || (bound > 1 ? 100 : 1));
  if (direction === 'good') return !isBelow && share > 0 && share < 1 ? `${what} is high when all is healthy` : null;
  // Next to nothing in use may be a fault of its own; below a high bound nearly everything is healthy.
  return isBelow && share >= 0.5 ? `${what} is low when all is healthy` : null;
}

/** `rate(…hits…[5m]) > 0`: enough is asked to say something. */
function isTraffic(query: Query): boolean {
  if (query.kind !== 'binary' || !/^>=?$/.test(query.operator) || query.right.kind !== 'number') return false;
  const metrics = metricsOf(query.left);
  return (
    metrics.length > 0 &&
    metrics.every((name) => /hits|misses|commands|requests|lookups|operations|queries/.test(name)) &&
    measureOf(query.left) === null
  );
}
