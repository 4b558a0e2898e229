import type { otlpRequest } from './otlp.ts';

// The binary form of OTLP. The field numbers are those of opentelemetry-proto: collector/metrics/v1, metrics/v1,
// resource/v1 and common/v1.

type Request = ReturnType<typeof otlpRequest>;
type Resource = Request['resourceMetrics'][number];
type Metric = Resource['scopeMetrics'][number]['metrics'][number];
type Point = Extract<Metric, { gauge: unknown }>['gauge']['dataPoints'][number];

const [varintType, fixed64Type, lengthType, fixed32Type] = [0, 1, 2, 5];

const fixedBytes = new Map([
  [fixed64Type, 8],
  [fixed32Type, 4],
]);

function varint(value: number): Buffer {
  const bytes: number[] = [];
  let rest = value;
  for (; rest > 127; rest = Math.floor(rest / 128)) bytes.push((rest % 128) + 128);
  return Buffer.from([...bytes, rest]);
}

function message(field: number, parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([varint(field * 8 + lengthType), varint(body.length), body]);
}

const text = (field: number, value: string): Buffer => message(field, [Buffer.from(value)]);
const whole = (field: number, value: number): Buffer => Buffer.concat([varint(field * 8 + varintType), varint(value)]);

function fixed(field: number, value: bigint | number): Buffer {
  const bytes = Buffer.alloc(8);
  if (typeof value === 'bigint') bytes.writeBigUInt64LE(value);
  else bytes.writeDoubleLE(value);
  return Buffer.concat([varint(field * 8 + fixed64Type), bytes]);
}

const attributes = (field: number, all: Point['attributes']): Buffer[] =>
  all.map(({ key, value }) => message(field, [text(1, key), message(2, [text(1, value.stringValue)])]));

const point = ({ startTimeUnixNano: start, timeUnixNano, asDouble, attributes: own }: Point): Buffer =>
  message(1, [
    ...(start === undefined ? [] : [fixed(2, BigInt(start))]),
    fixed(3, BigInt(timeUnixNano)),
    fixed(4, asDouble),
    ...attributes(7, own),
  ]);

const metric = (each: Metric): Buffer =>
  message(2, [
    text(1, each.name),
    text(2, each.description),
    'gauge' in each
      ? message(5, each.gauge.dataPoints.map(point))
      : message(7, [...each.sum.dataPoints.map(point), whole(2, each.sum.aggregationTemporality), whole(3, 1)]),
  ]);

const resourceMetrics = ({ resource, scopeMetrics }: Resource): Buffer =>
  message(1, [
    message(1, attributes(1, resource.attributes)),
    ...scopeMetrics.map(({ scope, metrics }) =>
      message(2, [message(1, [text(1, scope.name), text(2, scope.version)]), ...metrics.map(metric)]),
    ),
  ]);

/** An ExportMetricsServiceRequest. */
export const encodeRequest = (request: Request): Buffer => Buffer.concat(request.resourceMetrics.map(resourceMetrics));

/** The first field of a message with this number; undefined also where the bytes are no message. */
function fieldOf(bytes: Buffer, wanted: number): Buffer | number | undefined {
  let at = 0;
  const next = (): number => {
    let value = 0;
    for (let factor = 1; at < bytes.length && factor <= 2 ** 63; factor *= 128) {
      const byte = bytes[at++] as number;
      value += (byte % 128) * factor;
      if (byte < 128) break;
    }
    return value;
  };
  while (at < bytes.length) {
    const tag = next();
    const [field, type] = [Math.floor(tag / 8), tag % 8];
    if (![varintType, fixed64Type, lengthType, fixed32Type].includes(type)) return undefined;
    const number = fixedBytes.get(type) ?? next();
    if (field === wanted) return type === varintType ? number : bytes.subarray(at, at + number);
    if (type !== varintType) at += number;
  }
  return undefined;
}

/** `partial_success.rejected_data_points` of an ExportMetricsServiceResponse. */
export function rejectedIn(response: Buffer): number {
  const partial = fieldOf(response, 1);
  const rejected = Buffer.isBuffer(partial) ? fieldOf(partial, 1) : undefined;
  return typeof rejected === 'number' ? rejected : 0;
}
