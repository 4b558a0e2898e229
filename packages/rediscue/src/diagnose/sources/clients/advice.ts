/** How code gives a client what it lacks, as a person writes it. */
export interface ClientAdvice {
  /** A whole URL; null: the library takes none. */
  url: string | null;
  /** How code reads the variable NAME. */
  variable: string;
  /** Settings that may have code in them. */
  isTemplate?: true;
  /** TLS, where code gives the client a host and a port. */
  tls: string;
  /** The certificate authority of the server. */
  authority: string;
  /** TLS without the check of the certificate. */
  unchecked: string;
  /** Variable that names a file of trusted authorities; null: the language has a store of its own. */
  trusts: 'NODE_EXTRA_CA_CERTS' | 'SSL_CERT_FILE' | null;
}

interface Language extends ClientAdvice {
  files: RegExp;
}

const languages: readonly Language[] = [
  {
    files: /\.[cm]?[jt]sx?$|package\.json$/,
    url: 'new Redis(url)',
    variable: 'process.env.NAME',
    tls: 'tls: {}',
    authority: 'tls: { ca }',
    unchecked: 'tls: { rejectUnauthorized: false }',
    trusts: 'NODE_EXTRA_CA_CERTS',
  },
  {
    files: /\.py$|requirements[^/]*\.txt$|pyproject\.toml$/,
    url: 'Redis.from_url(…)',
    variable: 'os.environ["NAME"]',
    tls: 'ssl=True',
    authority: 'ssl_ca_certs',
    unchecked: 'ssl_cert_reqs=None',
    trusts: 'SSL_CERT_FILE',
  },
  {
    files: /\.(rb|ru)$|Gemfile$/,
    url: 'url: …',
    variable: 'ENV["NAME"]',
    tls: 'ssl: true',
    authority: 'ssl_params: { ca_file: … }',
    unchecked: 'ssl_params: { verify_mode: OpenSSL::SSL::VERIFY_NONE }',
    trusts: 'SSL_CERT_FILE',
  },
  {
    files: /(^|\/)config\/[\w.]*(cable|redis|resque|sidekiq)[\w.]*\.yml(\.erb)?$/,
    url: 'url: …',
    variable: '<%= ENV["NAME"] %>',
    isTemplate: true,
    tls: 'ssl: true',
    authority: 'ssl_params: { ca_file: … }',
    unchecked: 'ssl_params: { verify_mode: <%= OpenSSL::SSL::VERIFY_NONE %> }',
    trusts: 'SSL_CERT_FILE',
  },
  {
    files: /(^|\/)config\/(services|packages\/[\w-]+)\.ya?ml$/,
    url: 'arguments: [url]',
    variable: "'%env(NAME)%'",
    isTemplate: true,
    tls: "scheme: 'tls'",
    authority: 'ssl: { cafile: … }',
    unchecked: 'ssl: { verify_peer: false }',
    trusts: 'SSL_CERT_FILE',
  },
  {
    files: /\.php$|composer\.json$/,
    url: 'new Predis\\Client($url)',
    variable: 'getenv("NAME")',
    tls: "'scheme' => 'tls'",
    authority: "'ssl' => ['cafile' => …]",
    unchecked: "'ssl' => ['verify_peer' => false]",
    trusts: 'SSL_CERT_FILE',
  },
  {
    files: /\.go$/,
    url: 'redis.ParseURL(…)',
    variable: 'os.Getenv("NAME")',
    tls: 'TLSConfig: &tls.Config{}',
    authority: 'TLSConfig.RootCAs',
    unchecked: 'TLSConfig: &tls.Config{InsecureSkipVerify: true}',
    trusts: 'SSL_CERT_FILE',
  },
  {
    files: /\.(java|kt|scala)$|pom\.xml$|\.gradle(\.kts)?$|application[^/]*\.(ya?ml|properties)$/,
    url: 'RedisURI.create(…)',
    variable: 'System.getenv("NAME")',
    tls: 'ssl(true)',
    authority: '-Djavax.net.ssl.trustStore',
    unchecked: 'withVerifyPeer(false)',
    trusts: null,
  },
  {
    files: /\.exs?$/,
    url: '{Redix, "redis://…"}',
    variable: 'System.get_env("NAME")',
    tls: 'ssl: true',
    authority: 'socket_opts: [cacertfile: …]',
    unchecked: 'socket_opts: [verify: :verify_none]',
    trusts: null,
  },
];

/** Libraries that differ from most of their language. */
const libraries: Readonly<Record<string, Partial<ClientAdvice>>> = {
  'node-redis': {
    url: 'createClient({ url })',
    tls: 'socket: { tls: true }',
    authority: 'socket: { ca }',
    unchecked: 'socket: { tls: true, rejectUnauthorized: false }',
  },
  'cache-manager-redis-store': { url: 'redisStore({ url })' },
  'cache-manager-redis-yet': { url: 'redisStore({ url })' },
  'hammer-redis': { url: 'redis_url: …' },
  celery: { unchecked: "broker_use_ssl={'ssl_cert_reqs': ssl.CERT_NONE}" },
  django: { unchecked: '"OPTIONS": {"ssl_cert_reqs": None}' },
  'django-redis': { unchecked: '"OPTIONS": {"CONNECTION_POOL_KWARGS": {"ssl_cert_reqs": None}}' },
  channels_redis: { unchecked: '"hosts": [{"address": …, "ssl_cert_reqs": None}]' },
  bullmq: { url: 'connection: { url }' },
  'expeditious-engine-redis': { url: 'redis: { url }' },
  'graphql-subscriptions': { url: 'connection: url' },
  bull: { url: 'new Queue(name, url)', unchecked: 'redis: { tls: { rejectUnauthorized: false } }' },
  redigo: {
    url: 'redis.DialURL(…)',
    tls: 'redis.DialUseTLS(true)',
    authority: 'redis.DialTLSConfig(…)',
  },
  rueidis: { url: 'rueidis.ParseURL(…)' },
  'valkey-go': { url: 'valkey.ParseURL(…)' },
  asynq: { url: 'asynq.ParseRedisURI(…)' },
  phpredis: {
    url: null,
    tls: "'tls://' . $host",
    authority: "['stream' => ['cafile' => …]]",
    unchecked: "['stream' => ['verify_peer' => false]]",
  },
  wordpress: { url: "define('WP_REDIS_HOST', $host)" },
  credis: { url: null, tls: "'tls://' . $host" },
  symfony: { authority: '?ssl[cafile]=…' },
  laravel: { url: 'REDIS_URL', tls: 'REDIS_HOST=tls://…' },
  lettuce: { tls: '.withSsl(true)' },
  jedis: { url: 'new Jedis(url)', tls: '.ssl(true)' },
  redisson: { url: 'setAddress(url)', tls: 'setAddress("rediss://…")' },
  spring: { url: 'spring.data.redis.url', tls: 'spring.data.redis.ssl.enabled: true' },
};

/** Clients that go on with a warning if a server without a password is sent one. Others stop at its error. */
const goOn: ReadonlySet<string> = new Set(['ioredis', 'bull', 'bullmq']);

export const goesOnWithoutPassword = (library: string): boolean => goOn.has(library);

/** .NET's clients that connect with options that they don't know. StackExchange.Redis refuses these. */
const passOver: ReadonlySet<string> = new Set(['csredis', 'freeredis']);

export const passesOverOptions = (library: string): boolean => passOver.has(library);

/** Clients that send the password of Redis to no Sentinel, and where each takes the one for these. */
const sentinelLogins: Readonly<Record<string, string>> = {
  celery: "broker_transport_options['sentinel_kwargs'] = {'password': …}",
  'redis-py': "sentinel_kwargs={'password': …}",
  ioredis: 'sentinelPassword: …',
  bull: 'sentinelPassword: …',
  bullmq: 'sentinelPassword: …',
  'go-redis': 'SentinelPassword: …',
  asynq: 'SentinelPassword: …',
  redisson: 'setSentinelPassword(…)',
  'redis-rb': 'sentinel_password: …',
};

export const sentinelLoginOf = (library: string): string | null =>
  Object.hasOwn(sentinelLogins, library) ? (sentinelLogins[library] ?? null) : null;

/** The advice for a library, or null if it is unknown. `file` is a file that uses it, which shows the language. */
export function adviceFor(library: string, file: string): ClientAdvice | null {
  const language = languages.find(({ files }) => files.test(file));
  const own = Object.hasOwn(libraries, library) ? libraries[library] : undefined;
  return language ? { ...language, ...own } : null;
}

/**
 * How code gives a client the URL in a variable: `new Redis(process.env.REDIS_URL)`. Null: the library takes no URL.
 */
export function urlFrom(variable: string | null, library: string, file: string): string | null {
  const advice = adviceFor(library, file);
  if (!advice?.url || !/ur[il]/i.test(variable ?? '')) return advice?.url ?? null;
  const read = advice.variable.replace('NAME', variable ?? '');
  return advice.url
    .replace('{ url }', () => `{ url: ${read} }`)
    .replace(/"redis:\/\/…"|…|\$?\burl(?=[)\]])/, () => read);
}
