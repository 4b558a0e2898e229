// The same app for each client. It reads its scene from variables, prints each error, and stops after SECONDS.

const node = `const Redis = require('ioredis');
const { setTimeout: sleep, setImmediate: turn } = require('node:timers/promises');
const { REDIS_URL, REDIS_TLS_CA_FILE: ca, FAULT, IS_SHARED, LIMIT_MS, FAULT_MS, PERIOD_MS, SECONDS } = process.env;
const tls = ca && { tls: { ca: require('node:fs').readFileSync(ca) } };
const redis = new Redis(REDIS_URL, { commandTimeout: Number(LIMIT_MS), ...tls }).on('error', console.error);
const end = Date.now() + SECONDS * 1000;
let blockAt = Date.now() + 1000;
async function requests(pauseMs) {
  for (; Date.now() < end; await sleep(pauseMs)) {
    await turn();
    const cart = redis.get('cart:' + 'x'.repeat(400));
    if (FAULT === 'blocked-loop' && Date.now() > blockAt) {
      blockAt = Date.now() + Number(PERIOD_MS);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Number(FAULT_MS));
    }
    await cart.catch((error) => console.error(String(error)));
  }
  process.exit(0);
}
redis.once('ready', async () => {
  for (let n = 0; n < (IS_SHARED ? 20 : 1); n++) requests(IS_SHARED ? 10 + n : 50);
  const other = () => redis.duplicate({ commandTimeout: undefined });
  if (FAULT === 'subscriber') other().subscribe('news');
  if (FAULT === 'waiting-worker') for (const worker = other(); ; ) await worker.blpop('jobs', 3);
});
`;

const python = `import asyncio, os, sys, threading, time
import redis, redis.asyncio
env = os.environ
url, fault, end = env["REDIS_URL"], env["FAULT"], time.time() + int(env["SECONDS"])
limit, lasts, period = (int(env[name]) / 1000 for name in ("LIMIT_MS", "FAULT_MS", "PERIOD_MS"))
tls = {"ssl_ca_certs": env["REDIS_TLS_CA_FILE"]} if "REDIS_TLS_CA_FILE" in env else {}
key = "cart:" + "x" * 400

def failed(error):
    print(f"{type(error).__module__}.{type(error).__name__}: {error}", file=sys.stderr, flush=True)

def repeat(work):
    def run():
        while True: work()
    threading.Thread(target=run, daemon=True).start()

async def with_blocked_loop():
    client, block_at = redis.asyncio.Redis.from_url(url, socket_timeout=limit, **tls), time.time() + 1
    while time.time() < end:
        if time.time() > block_at:
            block_at = time.time() + period
            # The server answers after the loop has stopped.
            asyncio.get_running_loop().call_later(0.005, time.sleep, lasts)
            request = client.blpop("nothing", 0.02)
        else:
            request = client.get(key)
        try: await request
        except redis.RedisError as error: failed(error)
        await asyncio.sleep(0.05)

def hold_connection():
    time.sleep(period - lasts)
    with client.pipeline() as pipe:
        pipe.watch("order")
        time.sleep(lasts)

if fault == "blocked-loop":
    asyncio.run(with_blocked_loop())
    sys.exit()
if fault == "full-pool":
    pool = redis.BlockingConnectionPool.from_url(url, max_connections=1, timeout=limit, **tls)
    client = redis.Redis(connection_pool=pool)
    repeat(hold_connection)
else:
    client, other = redis.Redis.from_url(url, socket_timeout=limit, **tls), redis.Redis.from_url(url, **tls)
if fault == "waiting-worker":
    repeat(lambda: other.blpop("jobs", 3))
if fault == "subscriber":
    news = other.pubsub()
    news.subscribe("news")
    repeat(lambda: next(news.listen()))
while time.time() < end:
    try: client.get(key)
    except redis.RedisError as error: failed(error)
    time.sleep(0.05)
`;

const php = `<?php
[$url, $ca, $redis] = [parse_url(getenv('REDIS_URL')), getenv('REDIS_TLS_CA_FILE'), null];
$waits = in_array(getenv('FAULT'), ['waiting-worker', 'subscriber']);
for ($end = microtime(true) + getenv('SECONDS'); microtime(true) < $end; usleep(50000)) {
    try {
        if (!$redis) {
            $redis = new Redis();
            $limit = $waits ? 10 : getenv('LIMIT_MS') / 1000;
            $options = $ca ? ['stream' => ['cafile' => $ca]] : [];
            $redis->connect(($ca ? 'tls://' : '') . $url['host'], $url['port'], 5, null, 0, $limit, $options);
        }
        $waits ? $redis->blPop(['jobs'], 2) : $redis->get('cart:' . str_repeat('x', 400));
    } catch (RedisException $error) {
        fwrite(STDERR, "RedisException: {$error->getMessage()}\\n");
        $redis = null;
    }
}
`;

export const apps = {
  node: { program: process.execPath, file: 'app.cjs', code: node },
  python: { program: '/usr/bin/python3', file: 'app.py', code: python },
  php: { program: 'php', file: 'app.php', code: php },
} as const;
