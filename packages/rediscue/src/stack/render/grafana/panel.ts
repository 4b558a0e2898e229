import type {
  GraphFieldConfig,
  Panel,
  ThresholdsConfig,
  ThresholdsMode,
  VizLegendOptions,
  VizTooltipOptions,
} from '@grafana/schema';
import { type AlertRule, alertRules, type Unit } from '../../../diagnose/judge/causes/alerts/index.ts';
import { promqlOf } from '../prometheus/promql.ts';

/** UIDs of the provisioned data sources. */
export const sources = {
  prometheus: { type: 'prometheus', uid: 'prometheus' },
  loki: { type: 'loki', uid: 'loki' },
  jaeger: { type: 'jaeger', uid: 'jaeger' },
} as const;

/** Fields of the schema whose types are enumerations, which only exist at run time. */
export type FieldsOf<T> = { readonly [Field in keyof T]?: unknown };

interface Query {
  expr: string;
  /** `{{instance}}`. */
  legend: string;
}

interface Chart {
  title: string;
  description?: string;
  /** The source of its metrics, if that isn't Redis. An empty chart names it. */
  needs?: string;
  unit: string;
  queries: readonly Query[];
  /** Draws the limits of this rule. */
  rule?: AlertRule;
  /** Of the 24 columns. */
  width?: number;
}

/** A panel without a position. */
export type SizedPanel = Panel & { width: number; height: number };

export function ruleOf(id: string): AlertRule {
  const rule = Object.values(alertRules)
    .flat()
    .find((each) => each.id === id);
  if (rule === undefined) throw new Error(`no alert rule is called ${id}`);
  return rule;
}

const units: Readonly<Record<Unit, string>> = { share: 'percentunit', seconds: 's', count: 'short', state: 'short' };

/** What an alert rule measures, in PromQL. */
export function measuredBy(id: string): string {
  const { measure, about } = ruleOf(id);
  return promqlOf(measure, about);
}

/** A chart of what an alert rule measures, with its limits. */
export function ruleChart(
  id: string,
  title: string,
  { expr = measuredBy(id), legend = '{{instance}}', ...more }: Partial<Query & Chart> = {},
): SizedPanel {
  const rule = ruleOf(id);
  return chart({ title, unit: units[rule.unit], queries: [{ expr, legend }], rule, ...more });
}

export const chart = ({ title, description, needs, unit, queries, rule, width = 8 }: Chart): SizedPanel => ({
  type: 'timeseries',
  title,
  ...(description === undefined ? {} : { description }),
  datasource: sources.prometheus,
  targets: queries.map(({ expr, legend }, index) => ({
    refId: refIds[index],
    datasource: sources.prometheus,
    expr,
    legendFormat: legend,
  })),
  fieldConfig: {
    defaults: {
      unit,
      ...(needs === undefined ? {} : { noValue: `No data. Needs ${needs}.` }),
      ...(unit === 'percentunit' ? { min: 0 } : {}),
      ...(rule === undefined ? {} : { thresholds: limitsOf(rule) }),
      // Show gaps as gaps, never as 0.
      custom: {
        fillOpacity: 10,
        spanNulls: false,
        thresholdsStyle: { mode: rule === undefined ? 'off' : 'line' },
      } satisfies FieldsOf<GraphFieldConfig>,
    },
    overrides: [],
  },
  options: {
    legend: { displayMode: 'list', placement: 'bottom', showLegend: true } satisfies FieldsOf<VizLegendOptions>,
    tooltip: { mode: 'multi', sort: 'desc' } satisfies FieldsOf<VizTooltipOptions>,
  },
  width,
  height: 7,
});

const refIds = 'ABCDEFGH';

/** The bad side is red, above or below the limit. */
export function limitsOf({ bad, levels }: AlertRule): ThresholdsConfig {
  const colors = levels.map(({ limit, severity }) => ({ limit, color: severity === 'critical' ? 'red' : 'orange' }));
  const steps =
    bad === 'above'
      ? [{ color: 'green', value: null }, ...colors.map(({ limit, color }) => ({ color, value: limit }))]
      : [
          ...colors.toReversed().map(({ color }, index, all) => ({
            color,
            value: index === 0 ? null : (levels[all.length - index]?.limit ?? null),
          })),
          { color: 'green', value: levels[0].limit },
        ];
  return { mode: 'absolute' as ThresholdsMode, steps };
}

/** Positions the panels from left to right, in their order. */
export function positioned(panels: readonly SizedPanel[]): Panel[] {
  let [x, y, rowHeight] = [0, 0, 0];
  return panels.map(({ width, height, ...panel }, index) => {
    if (x + width > 24) [x, y, rowHeight] = [0, y + rowHeight, 0];
    const gridPos = { h: height, w: width, x, y };
    x += width;
    rowHeight = Math.max(rowHeight, height);
    return { id: index + 1, ...panel, gridPos };
  });
}
