import { expect, test } from 'vitest';
import { z } from 'zod';
import { eventually, listenHttp, startServer, World } from '../../../../../testbed/index.ts';
import { probeOf } from '../probes/probe.fixture.ts';
import type { TimedSamples } from './otlp.ts';
import { OtlpSender } from './otlp-sender.ts';
import { otlpSettings } from './otlp-settings.ts';

/** What opentelemetry-proto has, in its JSON form: 64-bit integers are text, names are in lowerCamelCase. */
const attributes = z.array(
  z.strictObject({ key: z.string().min(1), value: z.strictObject({ stringValue: z.string() }) }),
);
const nanoseconds = z.string().regex(/^\d{19}$/);
const point = { attributes, timeUnixNano: nanoseconds, asDouble: z.number() };
const gauge = z.strictObject({ dataPoints: z.array(z.strictObject(point)).min(1) });
const sum = z.strictObject({
  dataPoints: z.array(z.strictObject({ ...point, startTimeUnixNano: nanoseconds })).min(1),
  aggregationTemporality: z.literal(2),
  isMonotonic: z.literal(true),
});
const text = { name: z.string().min(1), description: z.string() };
const metric = z.union([z.strictObject({ ...text, gauge }), z.strictObject({ ...text, sum })]);
const request = z.strictObject({
  resourceMetrics: z.array(
    z.strictObject({
      resource: z.strictObject({ attributes }),
      scopeMetrics: z.array(
        z.strictObject({ scope: z.strictObject({ name: z.string(), version: z.string() }), metrics: z.array(metric) }),
      ),
    }),
  ),
});

test('a server is sent as a resource, with the right type for each metric', async () => {
  await using world = new World();
  const bodies: unknown[] = [];
  const receiver = await listenHttp(world, (path, sent) => {
    bodies.push(request.parse(JSON.parse(sent)));
    return { status: path === '/otlp/v1/metrics' ? 200 : 404, body: '{}' };
  });
  const result = await probeOf(world, await startServer(world), { limitMs: 10_000 }).probe();
  const settings = otlpSettings({
    OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${receiver.port}/otlp/`,
    OTEL_METRIC_EXPORT_INTERVAL: '10',
    OTEL_SERVICE_NAME: 'shop-redis',
  });
  if (settings === null) throw new Error('there is an endpoint');
  const sender = new OtlpSender(settings, () => [{ ...result, labels: { group: 'shop', instance: 'redis:6379' } }]);
  world.defer(() => sender.close());
  sender.start();
  await eventually('it sends more than once', () => bodies.length > 1);
  expect(sender.failure).toBeNull();
  const [first] = (bodies[0] as z.infer<typeof request>).resourceMetrics;
  expect(first?.resource.attributes).toEqual([
    { key: 'service.name', value: { stringValue: 'shop-redis' } },
    { key: 'service.instance.id', value: { stringValue: 'redis:6379' } },
  ]);
  const metrics = Object.fromEntries((first?.scopeMetrics[0]?.metrics ?? []).map((each) => [each.name, each]));
  expect(metrics.redis_memory_used_bytes).toHaveProperty('gauge');
  expect(metrics.redis_total_error_replies).toHaveProperty('sum');
  expect(metrics.redis_connections_received_total).toMatchObject({
    sum: { dataPoints: [{ startTimeUnixNano: `${result.countersSince}000000`, timeUnixNano: `${result.at}000000` }] },
  });
});

test('a receiver that refuses or is gone is reported, without what the headers hold', async () => {
  await using world = new World();
  const answers = [
    { status: 401, body: 'no' },
    { status: 200, body: '{"partialSuccess":{"rejectedDataPoints":"3"}}' },
    { status: 200, body: '{}' },
  ];
  const receiver = await listenHttp(world, () => answers.shift() ?? { status: 500, body: '' });
  const secret = world.secret();
  const settings = otlpSettings({
    OTEL_EXPORTER_OTLP_METRICS_ENDPOINT: `http://127.0.0.1:${receiver.port}`,
    OTEL_EXPORTER_OTLP_HEADERS: `authorization=Bearer%20${secret}`,
  });
  expect(settings?.headers).toEqual({ authorization: `Bearer ${secret}` });
  const observed: TimedSamples = {
    samples: [{ name: 'redis_up', value: 1 }],
    at: 1_700_000_000_000,
    countersSince: null,
  };
  const sender = new OtlpSender(settings ?? expect.fail(), () => [observed]);
  const failures: (string | null)[] = [];
  for (let turn = 0; turn < 3; turn += 1) {
    await sender.send();
    failures.push(sender.failure);
  }
  expect(failures).toEqual(['The receiver answered with HTTP status 401.', 'The receiver rejected 3 values.', null]);
  await receiver.close();
  await sender.send();
  expect(sender.failure).toContain("can't be reached");
  expect(sender.failure).not.toContain(secret);
});

test.each([
  [{ OTEL_EXPORTER_OTLP_ENDPOINT: 'localhost:4318' }, "isn't a URL"],
  [{ OTEL_EXPORTER_OTLP_ENDPOINT: 'http://a', OTEL_EXPORTER_OTLP_HEADERS: 's3cret' }, "isn't a list of pairs"],
])('%o cannot be used', (environment, why) => {
  expect(() => otlpSettings(environment)).toThrow(why);
  expect(() => otlpSettings(environment)).not.toThrow('s3cret');
});

test('without an endpoint nothing is sent', () => {
  expect(otlpSettings({})).toBeNull();
});

test("a rejected value doesn't keep the other servers from being sent", async () => {
  await using world = new World();
  const receiver = await listenHttp(world, () => ({
    status: 200,
    body: '{"partialSuccess":{"rejectedDataPoints":1}}',
  }));
  const environment = { OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${receiver.port}` };
  expect(otlpSettings({ ...environment, OTEL_SDK_DISABLED: 'True' })).toBeNull();
  const observed = Array.from({ length: 25 }, () => ({ samples: [], at: 1, countersSince: null }));
  const sender = new OtlpSender(otlpSettings(environment) ?? expect.fail(), () => observed);
  await sender.send();
  expect(sender.failure).toBe('The receiver rejected 3 values.');
});
