import { isOwnMachine } from '../../../common/network/own-machine.ts';
import { likelyCauses } from '../../../redis/errors/likely.ts';
import { type ErrorMatch, errorAddressText, type LogErrors } from '../../../redis/errors/read/index.ts';
import { withoutRandomWords } from '../../../redis/errors/read/random-words.ts';
import { type Check, checks, type ErrorRow } from '../../../redis/errors/row.ts';
import type { ExplainedError, Explanation } from './contract.ts';

/** Up to this length, a text is one pasted error, and its reader believes that it is about Redis. */
const pastedLines = 60;

/** Explains the errors in a text, the most important first. Pure. */
export function explainErrors({ lines, matches, leftOut, cutLines = 0, unknown }: LogErrors): Explanation {
  const counted = matches.filter(({ row, service }) => {
    if (service === 'redis') return true;
    return row.origin !== 'app' && (row.level !== 'vague' || lines <= pastedLines);
  });
  const merged = new Map<string, ExplainedError>();
  for (const error of byImportance(counted).map(explained)) {
    const key = [error.id, error.service, error.address, error.recovery === null, error.notes].join('\n');
    const first = merged.get(key);
    if (first === undefined) merged.set(key, error);
    else {
      first.count += error.count;
      first.line = Math.min(first.line ?? 0, error.line ?? 0) || null;
    }
  }
  return {
    schema: 1,
    lines,
    errors: [...merged.values()],
    leftOut,
    cutLines,
    unknown: unknown.map(withoutRandomWords),
  };
}

/** Lower comes first: Redis before others, open before over, failures before warnings, reasons before wrappers. */
function rank({ row, service, recovery }: ErrorMatch): number {
  const isOther = service !== null && service !== 'redis';
  const criteria = [
    isOther,
    row.level === 'warning',
    service === null,
    recovery?.kind === 'recovered',
    row.level === 'vague',
    // These follow any other error, also a vague one.
    row.origin === 'app' || row.id === 'client/retries-used-up',
  ];
  return criteria.reduce((sum, isTrue) => sum * 2 + Number(isTrue), 0);
}

/** Of equal errors, the latest comes first. But of those that a server logs at once, the first is the reason. */
function byImportance(matches: readonly ErrorMatch[]): ErrorMatch[] {
  const lineOf = ({ lastLine }: ErrorMatch): number => lastLine ?? 0;
  const endOf = (match: ErrorMatch): number =>
    Math.max(lineOf(match), ...matches.filter((other) => areLoggedAtOnce(match, other)).map(lineOf));
  return matches.toSorted((a, b) => rank(a) - rank(b) || endOf(b) - endOf(a) || lineOf(a) - lineOf(b));
}

const atOnceMs = 10;

const areLoggedAtOnce = (a: ErrorMatch, b: ErrorMatch): boolean =>
  [a, b].every(({ row }) => row.origin === 'server-log') &&
  a.writer === b.writer &&
  Math.abs(Date.parse(a.at ?? '') - Date.parse(b.at ?? '')) <= atOnceMs;

export const codesOf = ({ code, related = [] }: ErrorRow): string[] => (code ? [code, ...related] : [...related]);

function explained(match: ErrorMatch): ExplainedError {
  const { row, service, text, source, count, line, lastLine, at, recovery } = match;
  const address = match.address && errorAddressText(match.address);
  const seen = { text, address, source, count, line, lastLine, at, recovery };
  const head = { id: row.id, origin: row.origin, level: row.level ?? 'error', service } as const;
  if (service !== null && service !== 'redis') {
    const title = `This error is ${aboutOtherService(service)}`;
    const meaning = 'If your app should connect to Redis there, its Redis setting has the wrong address.';
    return { ...head, title, meaning, notes: [], causes: [], check: null, codes: [], ...seen };
  }
  const { title, meaning } = row;
  const causes = likelyCauses(row, match.suspicions);
  const check = checkFor(row, match);
  return { ...head, title, meaning, notes: match.notes, causes, check, codes: codesOf(row), ...seen };
}

/** `about PostgreSQL, not about Redis` */
export const aboutOtherService = (service: string): string =>
  `about ${serviceNames[service] ?? service}, not about Redis`;

const serviceNames: Readonly<Record<string, string>> = {
  postgres: 'PostgreSQL',
  mysql: 'MySQL',
  sql: 'an SQL database',
  mongodb: 'MongoDB',
  rabbitmq: 'RabbitMQ',
  kafka: 'Kafka',
  elasticsearch: 'Elasticsearch',
  http: 'a web service',
};

/** A row's command, with the address filled in. Without one, Rediscue takes the Redis of the project. */
export function checkFor(
  { check }: ErrorRow,
  { address, usesTls }: Pick<ErrorMatch, 'address' | 'usesTls'> = { address: null, usesTls: false },
): Check {
  // Checking a client's default would only lead to starting another Redis there.
  const isDefault = address !== null && 'host' in address && address.port === 6379 && isOwnMachine(address.host);
  const { what, command } = isDefault && check === checks.path ? checks.app : check;
  const values = { url: '', tlsUrl: '', cli: 'redis-cli' };
  if (address !== null && 'path' in address) {
    values.url = values.tlsUrl = `unix://${address.path}`;
    values.cli += ` -s ${address.path}`;
  } else if (address !== null) {
    // A shell would take the brackets of an IPv6 address for a pattern.
    const quote = address.host.includes(':') ? "'" : '';
    values.tlsUrl = `${quote}rediss://${errorAddressText(address)}${quote}`;
    values.url = usesTls ? values.tlsUrl : values.tlsUrl.replace('rediss', 'redis');
    values.cli += ` -h ${address.host}${address.port === null ? '' : ` -p ${address.port}`}${usesTls ? ' --tls' : ''}`;
  }
  return { what, command: command.replace(/\{(\w+)\}/g, (_, name: keyof typeof values) => values[name]).trimEnd() };
}
