import { watchErrors } from '../errors.ts';

export interface OtlpSettings {
  url: string;
  protocol: 'http/json' | 'http/protobuf' | 'grpc';
  headers: Readonly<Record<string, string>>;
  everyMs: number;
  timeoutMs: number;
  /** Attributes of every resource. */
  resource: Readonly<Record<string, string>>;
}

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The variables that every OpenTelemetry exporter reads. Null where no endpoint is set. Throws `watch/otlp-unusable`
 * for what cannot be used.
 */
export function otlpSettings(environment: Environment): OtlpSettings | null {
  const read = (name: string) =>
    environment[`OTEL_EXPORTER_OTLP_METRICS_${name}`] || environment[`OTEL_EXPORTER_OTLP_${name}`];
  const endpoint = read('ENDPOINT');
  const is = (word: string, value: string | undefined) => value?.toLowerCase() === word;
  if (!endpoint || is('true', environment.OTEL_SDK_DISABLED) || is('none', environment.OTEL_METRICS_EXPORTER))
    return null;
  const protocol = (['http/protobuf', 'grpc'] as const).find((each) => is(each, read('PROTOCOL'))) ?? 'http/json';
  // For gRPC, a host and a port are enough.
  const scheme =
    protocol !== 'grpc' || endpoint.includes('://') ? '' : `http${is('true', read('INSECURE')) ? '' : 's'}://`;
  // The endpoint of one signal is used as it is; that of all has a path for each.
  const isForMetrics = Boolean(environment.OTEL_EXPORTER_OTLP_METRICS_ENDPOINT);
  const url = URL.canParse(scheme + endpoint) ? new URL(scheme + endpoint) : null;
  if (url === null || !/^https?:$/.test(url.protocol))
    throw watchErrors.otlpUnusable({ why: "the endpoint isn't a URL", hint: 'For example: http://localhost:4318' });
  if (!isForMetrics) url.pathname = `${url.pathname.replace(/\/+$/, '')}/v1/metrics`;
  const { OTEL_SERVICE_NAME: service, OTEL_RESOURCE_ATTRIBUTES: attributes } = environment;
  return {
    url: url.href,
    protocol,
    headers: pairsOf(read('HEADERS'), 'OTEL_EXPORTER_OTLP_HEADERS'),
    everyMs: milliseconds(environment.OTEL_METRIC_EXPORT_INTERVAL, 60_000),
    timeoutMs: milliseconds(read('TIMEOUT'), 10_000),
    resource: { ...pairsOf(attributes, 'OTEL_RESOURCE_ATTRIBUTES'), ...(service ? { 'service.name': service } : {}) },
  };
}

function milliseconds(written: string | undefined, usual: number): number {
  const value = Number(written || usual);
  return Number.isFinite(value) && value > 0 ? value : usual;
}

/** `a=1,b=2`, values percent-encoded. Its text may be a secret: errors don't quote it. */
function pairsOf(written: string | undefined, variable: string): Record<string, string> {
  const pairs: Record<string, string> = {};
  for (const part of (written ?? '').split(',').filter((each) => each.trim() !== '')) {
    const equals = part.indexOf('=');
    try {
      if (equals < 1) throw new URIError('no pair');
      pairs[decodeURIComponent(part.slice(0, equals).trim())] = decodeURIComponent(part.slice(equals + 1).trim());
    } catch {
      throw watchErrors.otlpUnusable({
        why: `${variable} isn't a list of pairs`,
        hint: 'For example api-key=secret,team=data',
      });
    }
  }
  return pairs;
}
