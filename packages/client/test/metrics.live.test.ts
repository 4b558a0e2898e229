import { createRequire } from 'node:module';
import { join } from 'node:path';
import { createClient, createClientPool } from '@redis/client';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually, freePort, npmPackage, type Server, startServer, World } from '../../../testbed/index.ts';
import { setFlagSource } from '../src/flags.ts';
import { countAiRequest, countPool, metrics, protect, useOpenTelemetry } from '../src/index.ts';

const world = new World();
let server: Server;
beforeAll(async () => {
  server = await startServer(world);
});
afterAll(() => world.end());

const handler = metrics();
const metricsText = async () => (await handler()).text();

/** The value of a series; undefined if there is none. */
async function seriesOf(series: string): Promise<number | undefined> {
  const line = (await metricsText()).split('\n').find((line) => line.startsWith(`${series} `));
  return line === undefined ? undefined : Number(line.slice(series.length));
}

async function nodeRedis(port = server.port) {
  const client = createClient({ url: `redis://127.0.0.1:${port}` });
  client.on('error', () => undefined);
  world.defer(() => client.destroy());
  return client;
}

function ioredis(port = server.port): Redis {
  const client = new Redis(port);
  client.on('error', () => undefined);
  world.defer(() => client.disconnect());
  return client;
}

test('commands are counted by their names, without keys and values', async () => {
  const client = await nodeRedis();
  await client.connect();
  const secret = world.secret();
  await client.set(secret, secret);
  await ioredis().get(secret);
  await client.sendCommand([`${secret}X`]).catch(() => undefined);
  expect(await seriesOf('db_client_operation_duration_seconds_count{operation="SET"}')).toBe(1);
  expect(await seriesOf('db_client_operation_duration_seconds_bucket{operation="GET",le="+Inf"}')).toBe(1);
  expect(await seriesOf('db_client_operation_duration_seconds_count{operation="other"}')).toBe(1);
  expect(await metricsText()).not.toContain(secret.split('-').at(-1));
});

test.each([
  ['node-redis', async (port: number): Promise<unknown> => (await nodeRedis(port)).connect()],
  ['ioredis', async (port: number): Promise<unknown> => ioredis(port)],
] as const)('connections of %s: attempts, failures and their time', async (_, connect) => {
  const attempts = 'redis_client_connection_attempts_total';
  const connected = 'db_client_connection_create_time_seconds_count';
  const refused = 'redis_client_connection_failures_total{reason="network/nothing-listening"}';
  const before = {
    attempts: (await seriesOf(attempts)) ?? 0,
    connected: (await seriesOf(connected)) ?? 0,
    refused: (await seriesOf(refused)) ?? 0,
  };
  void connect(server.port);
  await eventually('it has connected', async () => (await seriesOf(connected)) === before.connected + 1);
  // Clients of other tests may still try.
  expect(await seriesOf(attempts)).toBeGreaterThan(before.attempts);
  void connect(await freePort()).catch(() => undefined);
  await eventually('it was refused', async () => ((await seriesOf(refused)) ?? 0) > before.refused);
  expect(await seriesOf(connected)).toBe(before.connected + 1);
});

test('the breaker, its cause, a pool and requests to models', async () => {
  const port = await freePort();
  const client = protect(await nodeRedis(port), { name: 'orders', deadlineMs: 100 });
  client.connect().catch(() => undefined);
  await client.get('a').catch(() => undefined);
  await eventually(
    'the breaker opens',
    async () => ((await seriesOf('circuit_breaker_state{service="orders"}')) ?? 0) > 0,
  );
  const since = await seriesOf(
    'redis_client_fault_since_timestamp_seconds{service="orders",code="network/nothing-listening"}',
  );
  expect(Math.abs(Date.now() / 1000 - (since as number))).toBeLessThan(3600);

  const pool = createClientPool({ url: `redis://127.0.0.1:${server.port}` }, { minimum: 1, maximum: 7 });
  pool.on('error', () => undefined);
  world.defer(() => pool.destroy());
  await pool.connect();
  countPool(pool, { name: 'jobs', maximum: 7 });
  expect(await seriesOf('db_client_connection_max{pool="jobs"}')).toBe(7);
  expect(await seriesOf('db_client_connection_count{pool="jobs",db_client_connection_state="idle"}')).toBe(1);

  for (let model = 0; model < 300; model += 1) countAiRequest(`model-${model}`);
  expect(await seriesOf('ai_requests_total{model="model-1"}')).toBe(1);
  expect(await seriesOf('ai_requests_total{model="other"}')).toBe(200);
});

test('OpenTelemetry gets metrics, and spans while ENABLE_TRACING is on', async () => {
  const beside = ['@opentelemetry/sdk-metrics@2.12.1', '@opentelemetry/sdk-trace-base@2.12.1'];
  const load = createRequire(join(npmPackage('@opentelemetry/api', '1.9.0', beside), 'package.json'));
  const [api, metrics, traces] = ['api', 'sdk-metrics', 'sdk-trace-base'].map((name) => load(`@opentelemetry/${name}`));
  const [spans, figures] = [new traces.InMemorySpanExporter(), new metrics.InMemoryMetricExporter(1)];
  const reader = new metrics.PeriodicExportingMetricReader({ exporter: figures });
  api.metrics.setGlobalMeterProvider(new metrics.MeterProvider({ readers: [reader] }));
  const processor = new traces.SimpleSpanProcessor(spans);
  api.trace.setGlobalTracerProvider(new traces.BasicTracerProvider({ spanProcessors: [processor] }));
  useOpenTelemetry(api);

  const client = await nodeRedis();
  await client.connect();
  await client.set('secret', '1');
  setFlagSource(() => true);
  world.defer(() => setFlagSource(null));
  await client.get('secret');
  await client.lPush('secret', '1').catch(() => undefined);
  const finished = spans.getFinishedSpans();
  expect(finished).toMatchObject([
    { name: 'GET', attributes: { 'db.system.name': 'redis', 'server.port': server.port } },
    { name: 'LPUSH', attributes: { 'error.type': 'WRONGTYPE' }, status: { code: api.SpanStatusCode.ERROR } },
  ]);
  expect(JSON.stringify(finished.map(({ attributes }: { attributes: unknown }) => attributes))).not.toContain('secret');

  await reader.forceFlush();
  const exported = figures
    .getMetrics()
    .flatMap((all: { scopeMetrics: { metrics: unknown[] }[] }) => all.scopeMetrics.flatMap((scope) => scope.metrics));
  expect(exported.map(({ descriptor }: { descriptor: { name: string } }) => descriptor.name)).toEqual(
    expect.arrayContaining(['db_client_operation_duration', 'circuit_breaker_state', 'ai_requests']),
  );
  // The default buckets are for milliseconds: all times under 5 s would be in one.
  expect(JSON.stringify(exported)).toContain('"boundaries":[0.00025,');

  const port = await freePort();
  const late = protect(await nodeRedis(port), { name: 'late', deadlineMs: 100 });
  late.connect().catch(() => undefined);
  const faults = async (): Promise<number[]> => {
    await late.get('a').catch(() => undefined);
    const { resourceMetrics } = await reader.collect();
    const points: { attributes: Record<string, string>; value: number }[] =
      resourceMetrics.scopeMetrics[0].metrics.flatMap(({ dataPoints }: { dataPoints: unknown[] }) => dataPoints);
    return points.filter(({ attributes: { service, code } }) => service === 'late' && code).map(({ value }) => value);
  };
  await eventually('the fault is reported', async () => (await faults()).some((since) => since > 0));
  await startServer(world, { port });
  await eventually('the fault has ended', async () => Math.max(...(await faults())) === 0);
  await reader.shutdown();
});
