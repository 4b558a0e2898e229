/** Official images, with their full version. */
export const images = {
  prometheus: 'prom/prometheus:v3.14.0',
  alertmanager: 'prom/alertmanager:v0.34.0',
  grafana: 'grafana/grafana:13.2.0',
  loki: 'grafana/loki:3.7.6',
  fluentBit: 'fluent/fluent-bit:5.1.1',
  jaeger: 'jaegertracing/jaeger:2.20.0',
  // The variant with a shell, which reads the password from its file.
  // 1.87 and 1.88 send COMMANDLOG to servers that don't have it, and the errors raise alerts. Check another version
  // with `npm run alerts`.
  redisExporter: 'oliver006/redis_exporter:v1.86.0-alpine',
  hostExporter: 'prom/node-exporter:v1.12.1',
  certificateExporter: 'prom/blackbox-exporter:v0.28.0',
} as const;
