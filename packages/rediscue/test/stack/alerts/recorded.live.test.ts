import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { can, capabilities, projectFolder, World } from '../../../../../testbed/index.ts';
import { probeSeconds } from '../../../src/diagnose/judge/causes/alerts/index.ts';
import { writeState } from '../../../src/stack/render/grafana/redis-dashboard.ts';
import { images } from '../../../src/stack/render/monitoring/images.ts';
import { rulesFile } from '../../../src/stack/render/prometheus/rules.ts';
import { yamlText } from '../../../src/stack/render/yaml.ts';
import { failing, paging, type Recording, recordingOf, type Stage, serversDown, stages } from './stages.ts';

describe.each(['redis-server', 'valkey-server'])('the series of %s, from `npm run alerts -- --record`', (server) => {
  const { exporter, ends, series } = JSON.parse(readFileSync(recordingOf(server), 'utf8')) as Recording;
  const expectAt = (stage: Stage, expr: string, ...samples: { labels?: string; value: number }[]) => ({
    expr,
    eval_time: `${ends[stage]}s`,
    exp_samples: samples.map(({ labels = '{}', value }) => ({ labels, value })),
  });

  test('are from the exporter that is rendered', () => {
    expect(images.redisExporter).toContain(`:${exporter}-`);
  });

  test.skipIf(!can('monitoring') && !process.env.CI)(
    `page only when writes fail (${capabilities.monitoring.how})`,
    async () => {
      await using world = new World();
      const expected = [
        expectAt('healthy', 'count_over_time(ALERTS{alertstate="firing", wake!="log"}[1h])'),
        expectAt('healthy', failing),
        expectAt('one server lost', serversDown, { value: 1 }),
        ...(Object.keys(stages) as Stage[]).flatMap((stage) => [
          expectAt(
            stage,
            paging,
            ...stages[stage].pages.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
          ),
          expectAt(stage, `sum(${writeState})`, { value: stages[stage].writeState }),
        ]),
      ];
      const interval = `${probeSeconds}s`;
      const input = Object.entries(series).map(([name, values]) => ({ series: name, values }));
      const cwd = projectFolder(world, {
        'rules.yml': rulesFile(['scrape', 'probe', 'server', 'sentinel']),
        'test.yml': yamlText({
          rule_files: ['rules.yml'],
          evaluation_interval: interval,
          tests: [{ interval, input_series: input, promql_expr_test: expected }],
        }),
      });
      expect(world.run('promtool', ['test', 'rules', 'test.yml'], { cwd })).toContain('SUCCESS');
    },
  );
});
