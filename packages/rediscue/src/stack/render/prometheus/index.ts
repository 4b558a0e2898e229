import type { Deployment } from '../deployment.ts';
import type { Format, RenderedFile } from '../format.ts';
import { prometheusConfiguration, scrapedSources } from './configuration.ts';
import { rulesFile } from './rules.ts';

export const prometheus: Format = {
  name: 'prometheus',
  what: 'Prometheus: what it scrapes, and the alert rules',
  folder: 'deploy/monitoring',
  render: (deployment) => ({
    files: prometheusFiles(deployment),
    byHand: [],
    next: ['promtool check config deploy/monitoring/prometheus/prometheus.yml'],
  }),
};

export const prometheusFiles = (deployment: Deployment): RenderedFile[] => [
  { path: 'prometheus/prometheus.yml', text: prometheusConfiguration(deployment) },
  { path: 'prometheus/rules.yml', text: rulesFile(scrapedSources(deployment)) },
];
