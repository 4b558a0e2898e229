import { foundInFiles } from '../../found-in-files.fixture.ts';

/** What the monitoring files of a project show, with its compose file beside them. */
export const found = (texts: Record<string, string>) => foundInFiles(texts, /^monitoring\//);

export const compose = (services = '', scraper = '') =>
  'services:\n  redis:\n    image: redis:7\n  redis-exporter:\n    image: oliver006/redis_exporter:v1\n  ' +
  'prometheus:\n    image: prom/prometheus:v3\n    volumes:\n      - ' +
  `./prom/prometheus.yml:/etc/prometheus/prometheus.yml:ro\n${scraper}${services}`;
export const prometheus = (...targets: string[]) =>
  'scrape_configs:\n  - job_name: redis\n    static_configs:\n      - targets:\n' +
  `${targets.map((target) => `          - "${target}"\n`).join('')}`;
export const project = (config: string, composeText = compose()) => ({
  'compose.yml': composeText,
  'prom/prometheus.yml': config,
});
