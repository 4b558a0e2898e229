import { anyPattern } from '../../../common/any-pattern.ts';
import { sourceText } from '../declared/places.ts';
import { defineCause, type EndpointView } from '../define.ts';
import { noHandshake, notSpoken, serverProcess } from '../example-parts.ts';
import { correct, fix, run } from '../fixes/index.ts';
import { containersOf, hurt, isEngineProcess, portOf } from '../live/index.ts';

const names: Record<string, string> = {
  http: 'an HTTP server',
  postgresql: 'PostgreSQL',
  mysql: 'MySQL or MariaDB',
  memcached: 'memcached',
  ssh: 'an SSH server',
  smtp: 'a mail server',
  imap: 'a mail server (IMAP)',
  pop3: 'a mail server (POP3)',
  ftp: 'an FTP server',
  amqp: 'RabbitMQ or another AMQP broker',
  nats: 'NATS',
};

/** Programs that forward connections, as container engines do: the server behind them may be Redis. */
const passesOn = anyPattern(
  /^(haproxy|envoy|nginx|traefik|stunnel4?|ghostunnel|ssh|sshd|autossh|socat|kubectl)$/,
  /^(twemproxy|nutcracker|predixy|cloud_sql_proxy|tailscaled|systemd|xinetd|inetd)$/,
  // Linux cuts a name after 15 characters.
  /^(session-manager.*|toxiproxy.*|cloudflared|fly|flyctl|tsh|boundary|telepresence|k9s|oc|ngrok)$/,
);

/** The name of the process that listens, when it is known to be no Redis and to pass nothing on. */
function stranger(at: EndpointView): string | null {
  const process = at.get('process');
  if (process?.tiedBy !== 'listener' || process.isServer) return null;
  if (isEngineProcess(process) || passesOn.test(process.name)) return null;
  return `${process.name} (pid ${process.pid})`;
}

/** It hung up on everything that was tried, in plain text and, where the application asked for it, in TLS. */
function hangsUp(at: EndpointView): boolean {
  const speak = at.get('speak');
  const tls = at.get('tls');
  // A certificate or an alert shows that TLS is spoken there; what ended it is a TLS code then.
  if (tls && (tls.certificate !== null || tls.alert !== null || tls.plainAnswer === 'resp')) return false;
  return speak
    ? speak.state === 'closed' || speak.state === 'reset'
    : tls?.asked === true && tls.state !== 'ok' && tls.plainAnswer === 'closed';
}

/** The program that answers instead of Redis, as a noun; null when it may be Redis. */
function other(at: EndpointView): string | null {
  const speak = at.get('speak');
  const tls = at.get('tls');
  if (speak?.state === 'resp') return null;
  const process = stranger(at);
  if (speak?.state === 'other' && speak.protocol !== 'tls') {
    const named = (speak.protocol && names[speak.protocol]) ?? 'a server that speaks another protocol';
    return `${named}${process ? ` (${process})` : ''}`;
  }
  // Redis may be behind a TLS handshake that the application didn't ask for.
  if (speak?.protocol === 'tls' || (tls?.asked === false && tls.state === 'ok')) return null;
  const runs = at.get('process');
  // Redis sends a reply in one piece. Only another kind of server sends byte after byte.
  if (speak?.state === 'dribble')
    return process ?? (runs?.isServer ? null : 'a server that sends single bytes and never ends a reply');
  if (hangsUp(at)) {
    const passedOn =
      (runs !== undefined && process === null) || containersOf(at).some((each) => each.part === 'server');
    return process ?? (passedOn ? null : 'a server that closes the connection without an answer');
  }
  // After a stall, it had answered as Redis does: the process forwards to one.
  return speak?.state === 'silent' && at.get('stall') === undefined ? process : null;
}

export default defineCause({
  code: 'network/not-redis',
  title: 'Another program answers on that port',
  meaning:
    'The port is open, but the program there is not Redis: the port number is wrong, or another program took the port.',
  detection:
    'The first bytes belong to another protocol (HTTP, PostgreSQL, MySQL, …), the connection is closed ' +
    'without an answer, or the process on that port is known to be another program. A server that stays ' +
    'silent and may be Redis is process/unresponsive. One that uses TLS is tls/server-expects-tls. A container ' +
    'engine that holds a published port is not another program.',
  advice: 'Correct the port where it is set, or move the other program to another port.',
  needs: ['speak'],
  explains: ['replication/link-down', 'replication/stale-refused'],
  detect: (at) => {
    const what = other(at);
    if (what === null) return null;
    const speak = at.get('speak');
    const bytes = speak?.firstBytes ? ` Its first bytes: ${JSON.stringify(speak.firstBytes.slice(0, 40))}.` : '';
    const port = portOf(at);
    return {
      ...hurt(at, 'critical'),
      summary: `${at.subject} is used by ${what}, not by Redis.${bytes}`,
      why: `${at.subject} is used by ${what}`,
      evidence: ['speak', 'tls', 'process'],
      remedies: [
        correct(at.target, `Correct the port in ${sourceText(at.target, 'port')}`, { part: 'port' }),
        at.get('process') &&
          port !== null &&
          fix('See which process uses the port', run('ss', '-ltnp', `sport = :${port}`)),
      ],
    };
  },
  examples: {
    bad: [
      {
        name: 'HTTP',
        facts: {
          ...notSpoken,
          speak: { state: 'other', reply: null, error: null, protocol: 'http', firstBytes: 'HTTP/1.1 400 Bad Request' },
        },
      },
      {
        name: 'MySQL answers first',
        facts: {
          ...notSpoken,
          speak: { state: 'other', reply: null, error: null, protocol: 'mysql', firstBytes: 'J...8.0.36' },
        },
      },
      {
        name: 'it resets the connection',
        facts: { ...notSpoken, speak: { state: 'reset', reply: null, error: null, protocol: null, firstBytes: null } },
      },
      {
        name: 'it closes the connection after a TLS handshake and after plain text',
        facts: {
          ...notSpoken,
          speak: null,
          target: { tls: true },
          tls: noHandshake({ code: 'ECONNRESET', plainAnswer: 'closed' }),
        },
      },
      {
        name: 'it closes the connection without an answer',
        facts: { ...notSpoken, speak: { state: 'closed', reply: null, error: null, protocol: null, firstBytes: null } },
      },
      {
        name: 'a silent listener that is known to be another program',
        facts: {
          ...notSpoken,
          speak: { state: 'silent', reply: null, error: null, protocol: null, firstBytes: null },
          process: serverProcess({
            isServer: false,
            name: 'postgres',
            executable: '/usr/lib/postgresql/15/bin/postgres',
          }),
        },
      },
    ],
    good: [
      {
        name: 'a tunnel to a cloud is silent',
        facts: {
          ...notSpoken,
          speak: { state: 'silent', reply: null, error: null, protocol: null, firstBytes: null },
          process: serverProcess({ isServer: false, name: 'session-manager' }),
        },
      },
      {
        name: 'a stopped Redis is silent',
        facts: {
          ...notSpoken,
          speak: { state: 'silent', reply: null, error: null, protocol: null, firstBytes: null },
          process: serverProcess({ state: 'T' }),
        },
      },
      {
        name: 'a TLS port closes a connection without TLS',
        facts: {
          ...notSpoken,
          speak: { state: 'closed', reply: null, error: null, protocol: null, firstBytes: null },
          tls: {
            asked: false,
            state: 'ok',
            protocol: 'TLSv1.3',
            cipher: null,
            certificate: null,
            verifyError: null,
            issuerTrusted: null,
            verificationOff: false,
            nameMismatch: false,
            alert: null,
            code: null,
            reason: null,
            clientCertificateAsked: null,
            plainAnswer: null,
            ownFileProblem: null,
          },
        },
      },
      {
        name: 'silence behind a proxy, which proves nothing',
        facts: {
          ...notSpoken,
          speak: { state: 'silent', reply: null, error: null, protocol: null, firstBytes: null },
          process: serverProcess({ isServer: false, name: 'haproxy' }),
        },
      },
      {
        name: 'silence of an unknown program that has answered as Redis before',
        facts: {
          ...notSpoken,
          speak: { state: 'silent', reply: null, error: null, protocol: null, firstBytes: null },
          process: serverProcess({ isServer: false, name: 'node' }),
          stall: { waitedMs: 2000 },
        },
      },
      { name: 'an error reply is still Redis', facts: {} },
    ],
  },
});
