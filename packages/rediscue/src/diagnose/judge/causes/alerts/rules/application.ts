import { critical, defineRules, minutes, warning } from '../define.ts';
import { type Measure, rate, ratio, value } from '../measure.ts';
import type { MetricName } from '../metrics.ts';

const window = minutes(5);
/** The average duration in a histogram. */
const averageOf = (name: 'db_client_connection_create_time' | 'db_client_operation_duration'): Measure =>
  ratio(rate(`${name}_seconds_sum`, window), rate(`${name}_seconds_count`, window));

const route = { by: ['http_route'] };
const payment = '.*(payment|checkout|billing).*';
const requests: MetricName = 'http_server_request_duration_seconds_count';
const requestTime: MetricName = 'http_server_request_duration_seconds_sum';

const served = (path: string, secondsPerRequest: number, more = '') => ({
  [`${requestTime}{http_route="${path}"${more}}`]: { perSecond: 10 * secondsPerRequest },
  [`${requests}{http_route="${path}"${more}}`]: { perSecond: 10 },
});

/** With OpenTelemetry, the series of a fault stays after it has ended. */
const pastFault = { 'redis_client_fault_since_timestamp_seconds{service="redis",code="process/loading"}': 0 };

/** Rules on the application's own metrics, with OpenTelemetry's names if it defines them. */
export const application = defineRules([
  {
    id: 'app-connections-fail',
    about: 'application',
    measure: ratio(
      rate('redis_client_connection_failures_total', window),
      rate('redis_client_connection_attempts_total', window),
    ),
    unit: 'share',
    levels: [warning(0.001, minutes(5))],
    goneSeconds: 20,
    says: '{value} of the connections that {subject} opens to Redis fail.',
    cause: 'app/endpoint-failing',
    examples: {
      bad: [
        {
          redis_client_connection_failures_total: { perSecond: 0.1 },
          redis_client_connection_attempts_total: { perSecond: 1 },
        },
      ],
      good: [
        { redis_client_connection_failures_total: 3, redis_client_connection_attempts_total: { perSecond: 1 } },
        { redis_client_connection_failures_total: 3, redis_client_connection_attempts_total: 100 },
      ],
    },
  },
  {
    id: 'app-connects-slowly',
    about: 'application',
    measure: averageOf('db_client_connection_create_time'),
    unit: 'seconds',
    levels: [warning(0.005, minutes(5), 'log')],
    says: '{subject} needs {value} on average to connect to Redis.',
    cause: 'network/slow-path',
    examples: {
      bad: [
        {
          db_client_connection_create_time_seconds_sum: { perSecond: 0.02 },
          db_client_connection_create_time_seconds_count: { perSecond: 1 },
        },
      ],
      good: [
        {
          db_client_connection_create_time_seconds_sum: { perSecond: 0.001 },
          db_client_connection_create_time_seconds_count: { perSecond: 1 },
        },
      ],
    },
  },
  {
    id: 'app-pool-nearly-used-up',
    about: 'application',
    measure: ratio(
      value('db_client_connection_count', { where: { db_client_connection_state: 'used' } }),
      value('db_client_connection_max'),
    ),
    unit: 'share',
    levels: [warning(0.8, minutes(5))],
    says: '{subject} uses {value} of its connections to Redis. When all are in use, requests wait.',
    cause: 'app/pool-exhausted',
    examples: {
      bad: [
        {
          'db_client_connection_count{db_client_connection_state="used"}': 9,
          'db_client_connection_count{db_client_connection_state="idle"}': 1,
          db_client_connection_max: 10,
        },
      ],
      good: [
        {
          'db_client_connection_count{db_client_connection_state="used"}': 1,
          'db_client_connection_count{db_client_connection_state="idle"}': 9,
          db_client_connection_max: 10,
        },
        { 'db_client_connection_count{db_client_connection_state="used"}': 9, db_client_connection_max: 0 },
      ],
    },
  },
  {
    id: 'app-operations-slow',
    about: 'application',
    measure: averageOf('db_client_operation_duration'),
    unit: 'seconds',
    levels: [warning(0.001, minutes(10), 'log')],
    says: '{subject} waits {value} on average for an answer from Redis.',
    cause: 'network/slow-path',
    examples: {
      bad: [
        {
          db_client_operation_duration_seconds_sum: { perSecond: 0.3 },
          db_client_operation_duration_seconds_count: { perSecond: 100 },
        },
      ],
      good: [
        {
          db_client_operation_duration_seconds_sum: { perSecond: 0.03 },
          db_client_operation_duration_seconds_count: { perSecond: 100 },
        },
      ],
    },
  },
  {
    id: 'app-endpoint-slow',
    about: 'application',
    measure: ratio(
      rate(requestTime, window, { ...route, except: { http_route: payment } }),
      rate(requests, window, route),
    ),
    unit: 'seconds',
    levels: [warning(0.2, minutes(5))],
    says: 'A request to {http_route} of {subject} takes {value} on average.',
    cause: 'app/endpoint-failing',
    examples: { bad: [served('/cart', 0.4)], good: [served('/cart', 0.05), served('/checkout', 0.4)] },
  },
  {
    id: 'app-payment-slow',
    about: 'application',
    measure: ratio(
      rate(requestTime, window, { ...route, where: { http_route: payment } }),
      rate(requests, window, route),
    ),
    unit: 'seconds',
    levels: [warning(0.5, minutes(5))],
    says: 'A payment at {subject} takes {value} on average: {http_route}.',
    cause: 'app/endpoint-failing',
    examples: { bad: [served('/checkout', 0.8)], good: [served('/checkout', 0.4), served('/cart', 0.8)] },
  },
  {
    id: 'app-endpoint-fails',
    about: 'application',
    measure: ratio(
      rate(requests, window, { ...route, where: { http_response_status_code: '5..' } }),
      rate(requests, window, route),
    ),
    unit: 'share',
    levels: [warning(0.001, minutes(5))],
    goneSeconds: 20,
    says: '{value} of the requests to {http_route} of {subject} fail.',
    cause: 'app/endpoint-failing',
    examples: {
      bad: [
        {
          ...served('/cart', 0.1, ',http_response_status_code="200"'),
          ...served('/cart', 0.1, ',http_response_status_code="503"'),
        },
      ],
      good: [
        {
          ...served('/cart', 0.1, ',http_response_status_code="200"'),
          ...served('/cart', 0.1, ',http_response_status_code="404"'),
        },
      ],
    },
  },
  {
    id: 'app-circuit-open',
    about: 'application',
    measure: value('circuit_breaker_state', { by: ['service'] }),
    except: value('redis_client_fault_since_timestamp_seconds'),
    unit: 'state',
    levels: [critical(0, 60)],
    says: '{subject} no longer calls {service}, which kept failing: the circuit breaker is open.',
    cause: 'app/endpoint-failing',
    examples: {
      bad: [
        { 'circuit_breaker_state{service="cache"}': 1 },
        { 'circuit_breaker_state{service="cache"}': 1, ...pastFault },
      ],
      good: [{ 'circuit_breaker_state{service="cache"}': 0 }],
    },
  },
  {
    id: 'app-without-redis',
    about: 'application',
    measure: value('redis_client_fault_since_timestamp_seconds', { by: ['service', 'code'] }),
    unit: 'state',
    levels: [critical(0, 60)],
    says: "{subject} can't use Redis ({service}). Its client reports {code}.",
    cause: 'app/endpoint-failing',
    examples: {
      bad: [
        {
          'redis_client_fault_since_timestamp_seconds{service="redis",code="network/nothing-listening"}': 1_766_340_000,
        },
      ],
      good: [{ 'circuit_breaker_state{service="redis"}': 0 }, pastFault],
    },
  },
]);
