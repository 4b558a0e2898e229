import type { ObjectOf } from '../../../../facts/index.ts';
import { child, has, items, type Tree, text } from './tree.ts';

type Rules = ObjectOf<'prometheus-rules'>;

/** A file of alerting and recording rules, or the object of Kubernetes that holds them. */
export function rulesOf(file: string, tree: Tree): Rules | null {
  const operator = /^(PrometheusRule|VMRule)$/.test(text(child(tree, 'kind')) ?? '');
  const groups = child(tree, ...(operator ? ['spec', 'groups'] : ['groups']));
  // Files that test rules also name them.
  if (groups?.kind !== 'list' || has(tree, 'tests') || (!operator && (has(tree, 'kind') || has(tree, 'apiVersion'))))
    return null;
  const rules = groups.items.flatMap((group) => items(child(group, 'rules')).flatMap((rule) => ruleOf(rule)));
  const alerts = rules.some(({ alert }) => alert !== null);
  return rules.length > 0
    ? { kind: 'prometheus-rules', name: file, place: tree.place, data: { file, operator, alerts, rules } }
    : null;
}

function ruleOf(rule: Tree): Rules['data']['rules'] {
  const expr = child(rule, 'expr');
  const alert = text(child(rule, 'alert'));
  const severity = text(child(rule, 'labels', 'severity'));
  const written = text(expr);
  if (!expr || written === null || (alert === null && text(child(rule, 'record')) === null)) return [];
  return [
    {
      alert,
      expr: written,
      labels: severity === null ? {} : { severity },
      place: child(rule, 'alert')?.place ?? rule.place,
      exprPlace: expr.place,
    },
  ];
}

/** A file of rules by its words alone, without its rules; null where that does not decide. */
export function unreadRules(file: string, content: string): Rules | null {
  if (
    !/^groups\s*:/m.test(content) ||
    /^(tests|kind|apiVersion)\s*:/m.test(content) ||
    !/^[ \t]+(?:-[ \t]+)?expr[ \t]*:/m.test(content)
  )
    return null;
  const alerts = /^[ \t]+(?:-[ \t]+)?alert[ \t]*:/m.test(content);
  if (!alerts && !/^[ \t]+(?:-[ \t]+)?record[ \t]*:/m.test(content)) return null;
  return {
    kind: 'prometheus-rules',
    name: file,
    place: { file, line: 1, column: 1 },
    data: { file, operator: false, alerts, rules: [] },
  };
}
