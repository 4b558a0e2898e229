import { checks, rowsOf } from '../row.ts';

const waiting = new RegExp(
  String.raw`(?:readiness|not ready|start-?up|starting|initiali[sz]\w{0,6}|bootstrap\w{0,4}|waiting for|` +
    'wait(?:ed)? for|gave up|giving up|to be(?:come)? (?:ready|available)|did not become|never became)' +
    String.raw`[^\n]{0,160}(?:time-?d?[- ]?out|exceeded|gave up|giving up|after \d|within \d|failed|aborted|` +
    String.raw`not ready|unavailable|redis|valkey)|time-?d?[- ]?out[^\n]{0,40}(?:waiting for|readiness|start-?up)|` +
    String.raw`(?:redis|valkey)[^\n]{0,40}(?:not ready|unavailable)[^\n]{0,20}(?:after|within) \d`,
  'i',
);

/** A message about a limit, another attempt or a success doesn't mean that the app gave up. */
function hasGivenUp(text: string): boolean {
  const plain = text.replace(/\btimeout\b\s{0,4}(?:is|=|:|set to|of)?\s{0,4}\d\S*/gi, '');
  if (!waiting.test(plain)) return false;
  if (
    /retry|trying again|attempt \d|will wait|still waiting/i.test(plain) &&
    !/gave up|giving up|critical|fatal|exit|abort|exceeded|no more/i.test(plain)
  )
    return false;
  return /time-?d?[- ]?out|gave up|giving up|exceeded|failed|abort|not ready|did not|never became|unavailable/i.test(
    plain,
  );
}

/** How applications word what their users notice. There is no fixed text, so `when` decides. */
export const appRows = rowsOf('app', [
  {
    id: 'app-log/websocket-closed',
    shared: ['1011'],
    when: new RegExp(
      String.raw`(?:web-?socket|\bws\b|clos(?:e|ed|ing)|disconnect)[^\n]{0,80}\b1011\b|` +
        String.raw`\b1011\b[^\n]{0,60}(?:internal|clos|web-?socket|unexpected)`,
      'i',
    ),
    level: 'vague',
    title: 'The app closed a WebSocket because of an error',
    meaning: "Code 1011 means an error in the app. An earlier line of the app's log should have it.",
    causes: ["The app can't reach Redis, or Redis refuses its commands."],
    check: checks.project,
    related: ['app/endpoint-failing'],
    kind: 'websocket-closed',
    examples: ['WebSocket closed with code 1011: redis unavailable'],
  },
  {
    id: 'app-log/gave-up-waiting',
    shared: [
      'readiness',
      'not ready',
      'startup',
      'start-up',
      'starting',
      'initiali',
      'bootstrap',
      'waiting for',
      'wait for',
      'waited for',
      'gave up',
      'giving up',
      'to be ready',
      'to be available',
      'become',
      'never became',
      'unavailable',
    ],
    when: { test: hasGivenUp },
    level: 'vague',
    title: 'The app gave up waiting for Redis',
    meaning: "This text doesn't say why Redis didn't answer. Waiting longer rarely helps.",
    causes: [
      'The address is wrong, or is still a placeholder.',
      "Redis isn't running, or is still loading its data.",
      'The check lacks the password or TLS, and takes the refusal for "not ready".',
    ],
    check: checks.project,
    code: 'app/readiness-timeout',
    kind: 'readiness-timeout',
    examples: ['Application startup failed: Redis readiness timeout after 60s'],
  },
  {
    id: 'app-log/http-5xx',
    shared: [
      'HTTP/',
      'status',
      'Internal Server Error',
      'Service Unavailable',
      'Bad Gateway',
      'responded with 5',
      '500 in #',
      '500 #',
    ],
    when: new RegExp(
      String.raw`\bHTTP/[\d.]{1,4}"?\s{1,4}5\d\d\b|\bstatus(?:[_ ]?code)?["']?\s{0,4}[=:]?\s{0,4}5\d\d\b|` +
        String.raw`\b5\d\d (?:Internal Server Error|Service Unavailable|Bad Gateway)|responded with 5\d\d|` +
        String.raw`\b(?:GET|POST|PUT|PATCH|DELETE) /\S{0,300} 500 (?:in \d|[\d.]{1,12} ms)`,
      'i',
    ),
    level: 'vague',
    title: 'The app answered a request with an error',
    meaning: "This text doesn't say why. An earlier line of the app's log should.",
    causes: ["The app can't reach Redis, or Redis refuses its commands."],
    check: checks.project,
    related: ['app/endpoint-failing'],
    kind: 'http-5xx',
    examples: ['GET /health/redis responded with 503', 'GET /health/redis 500 12.201 ms - 148'],
  },
]);
