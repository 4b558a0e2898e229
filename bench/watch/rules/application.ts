// A shop that reports metrics of its Redis client, requests, connection pool and circuit breaker through OpenTelemetry.
// Arguments: the port for the metrics, the URLs of two Redis servers, the folder with the npm packages, and the time
// between two requests for each page, in ms.
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const [port = '', url = '', other = '', packages = '', everyMs = ''] = process.argv.slice(2);
const load = createRequire(join(packages, 'index.js'));
const { metrics } = load('@opentelemetry/api');
const { MeterProvider } = load('@opentelemetry/sdk-metrics');
const { PrometheusExporter } = load('@opentelemetry/exporter-prometheus');
const { createClient, createClientPool, OpenTelemetry } = load('@redis/client');
const CircuitBreaker = load('opossum');

const exporter = new PrometheusExporter({ host: '127.0.0.1', port: Number(port) });
metrics.setGlobalMeterProvider(new MeterProvider({ readers: [exporter] }));
OpenTelemetry.init({ metrics: { enabled: true, enabledMetricGroups: ['command', 'connection-basic'] } });
const meter = metrics.getMeter('shop');
const attempts = meter.createCounter('redis.client.connection.attempts');
const failures = meter.createCounter('redis.client.connection.failures');
const requests = meter.createHistogram('http.server.request.duration', { unit: 's' });

async function connected(address: string) {
  const client = createClient({ url: address, socket: { reconnectStrategy: false } }).on('error', () => undefined);
  attempts.add(1);
  await client.connect().catch((error: Error) => {
    failures.add(1);
    throw error;
  });
  return client;
}

const pool = createClientPool({ url }, { minimum: 4, maximum: 4 }).on('error', () => undefined);
await pool.connect();
const state = 'db.client.connection.state';
meter.createObservableGauge('db.client.connection.count').addCallback((result: { observe: CallableFunction }) => {
  result.observe(pool.clientsInUse, { [state]: 'used' });
  result.observe(pool.idleClients, { [state]: 'idle' });
});
meter.createObservableGauge('db.client.connection.max').addCallback((result: { observe: CallableFunction }) => {
  result.observe(4);
});

/** Opens a new connection to the second Redis for each request, as badly written applications do. */
const breaker = new CircuitBreaker(
  async () => {
    const client = await connected(other);
    await client.ping();
    client.destroy();
  },
  { timeout: 2000, resetTimeout: 5000 },
);
meter.createObservableGauge('circuit_breaker_state').addCallback((result: { observe: CallableFunction }) => {
  result.observe(breaker.opened ? 1 : 0, { service: 'stock' });
});

/** A cart waits for one command, a payment for four; the stock is in the other Redis. */
const routes: Readonly<Record<string, () => Promise<unknown>>> = {
  '/cart': () => pool.execute((client: { get: CallableFunction }) => client.get('cart')),
  '/checkout': async () => {
    for (let step = 0; step < 4; step += 1) await routes['/cart']?.();
  },
  '/stock': () => breaker.fire(),
};

const shop = createServer(async ({ url: route = '' }, response) => {
  const since = performance.now();
  const status = await (routes[route]?.() ?? Promise.reject()).then(
    () => 200,
    () => 503,
  );
  const attributes = { 'http.route': route, 'http.response.status_code': status, 'http.request.method': 'GET' };
  requests.record((performance.now() - since) / 1000, attributes);
  response.writeHead(status).end();
});
await new Promise<void>((resolve) => shop.listen(0, '127.0.0.1', resolve));
const { port: shopPort } = shop.address() as { port: number };

// Customers open each page again and again. A new Redis client connects every second, as after a deployment.
for (const route of Object.keys(routes))
  setInterval(() => void fetch(`http://127.0.0.1:${shopPort}${route}`).catch(() => undefined), Number(everyMs));
setInterval(async () => {
  const client = await connected(url).catch(() => null);
  await sleep(100);
  client?.destroy();
}, 1000);
console.log('ready');
