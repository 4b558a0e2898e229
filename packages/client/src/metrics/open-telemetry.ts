import { flag } from '../flags.ts';
import { measures } from './all.ts';
import { type CommandContext, onTrace, operationOf, startCounting } from './channels.ts';
import { bounds, Histogram, type Sample } from './measures.ts';

type Attributes = Record<string, string | number>;

interface Observable {
  addCallback(callback: (result: { observe(value: number, attributes: Attributes): void }) => void): void;
}

/** The parts that this package uses of `@opentelemetry/api`. */
export interface OpenTelemetryApi {
  trace: {
    getTracer(name: string): {
      startSpan(name: string, options: { kind: number; attributes: Attributes }): Span;
    };
  };
  metrics: {
    getMeter(name: string): {
      createObservableCounter(name: string, options: { description: string }): Observable;
      createObservableGauge(name: string, options: { description: string }): Observable;
      createHistogram(
        name: string,
        options: { description: string; unit: string },
      ): { record(value: number, attributes: Attributes): void };
    };
  };
}

interface Span {
  setStatus(status: { code: number }): unknown;
  setAttribute(name: string, value: string): unknown;
  end(): void;
}

const scope = '@rediscue/client';
/** Values of enumerations in `@opentelemetry/api`. */
const clientKind = 2;
const errorStatus = 2;

/**
 * Sends all metrics to OpenTelemetry, and a span for each command while the flag ENABLE_TRACING is on. Spans have no
 * keys or values.
 */
export function useOpenTelemetry({ trace, metrics }: OpenTelemetryApi): void {
  startCounting();
  const meter = metrics.getMeter(scope);
  for (const measure of measures) {
    const { name, help: description, type } = measure;
    if (measure instanceof Histogram) {
      const options = { description, unit: 's', advice: { explicitBucketBoundaries: bounds } };
      // Exporters for Prometheus add the unit again, and `_total` below.
      const histogram = meter.createHistogram(name.replace(/_seconds$/, ''), options);
      measure.forward = (label, seconds) => histogram.record(seconds, label);
      continue;
    }
    const observable =
      type === 'counter'
        ? meter.createObservableCounter(name.replace(/_total$/, ''), { description })
        : meter.createObservableGauge(name, { description });
    // OpenTelemetry keeps exporting the last value of a series that is gone, such as that of a past fault.
    const series = new Map<string, Sample>();
    observable.addCallback((result) => {
      for (const [key, { labels }] of series) series.set(key, { labels, value: 0 });
      for (const sample of measure.samples) series.set(JSON.stringify(sample.labels), sample);
      for (const { labels, value } of series.values()) result.observe(value, labels);
    });
  }
  const tracer = trace.getTracer(scope);
  for (const library of ['node-redis', 'ioredis']) traceCommands(library, (...of) => tracer.startSpan(...of));
}

function traceCommands(
  library: string,
  startSpan: (name: string, options: { kind: number; attributes: Attributes }) => Span,
): void {
  const spans = new WeakMap<CommandContext, Span>();
  onTrace<CommandContext>(`${library}:command`, {
    start(context) {
      if (!flag('ENABLE_TRACING')) return;
      const operation = operationOf(context);
      const { serverAddress, serverPort, database } = context;
      const attributes = {
        'db.system.name': 'redis',
        'db.operation.name': operation,
        'db.namespace': String(database),
        'server.address': serverAddress,
        ...(serverPort !== undefined && { 'server.port': serverPort }),
      };
      spans.set(context, startSpan(operation, { kind: clientKind, attributes }));
    },
    asyncStart(context) {
      const span = spans.get(context);
      if (span === undefined) return;
      if (context.error !== undefined) {
        span.setStatus({ code: errorStatus });
        // The beginning of an answer such as "WRONGTYPE Operation …": the rest may have a key in it.
        const [code = 'error'] = /^[A-Z]+(?= )/.exec(String((context.error as Error).message)) ?? [];
        span.setAttribute('error.type', code);
      }
      span.end();
    },
  });
}
