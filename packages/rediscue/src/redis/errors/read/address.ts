/** The address that an error message names. A failed lookup has no port, and a Unix socket only a path. */
export type ErrorAddress = { host: string; port: number | null } | { path: string };

const name = String.raw`[a-z0-9](?:[\w.-]{0,252}[a-z0-9])?`;
const ipv4 = String.raw`(?:\d{1,3}\.){3}\d{1,3}`;
const ipv6 = String.raw`[\da-f]{0,4}:[\da-f:]{0,36}:[\da-f]{1,4}|::1`;
const host = String.raw`\[(?<bracketed>${ipv6})\]|(?<host>${ipv6}|${name})`;
/** Java writes the address that a name has behind it. */
const resolved = String.raw`(?:/(?:<unresolved>|${ipv4}|\[[\da-f:]{2,45}\]))?`;
const port = String.raw`:(?<port>\d{1,5})(?!\w|[.:]\d)`;
const before = [
  'E(?:CONNREFUSED|TIMEDOUT|CONNRESET|HOSTUNREACH|NETUNREACH|ADDRNOTAVAIL|ACCES|NOTFOUND|AI_AGAIN)',
  'connect(?:ing|ion)? (?:to|for)(?: host| redis server)?',
  String.raw`connect\(2\) for`,
  '(?:reading|read) from',
  'dial tcp[46]?',
  '(?:redis|valkey|server) (?:at|on)',
  '(?:UnableToConnect|SocketClosed|SocketFailure) on',
  'running on',
  String.raw`(?:MOVED|ASK) \d{1,5}`,
  'REDIRECT',
  'refused(?:: no further information|: getsockopt)?',
  'timed out(?: after \\d{1,9} ms)?',
  'serverEndpoint',
  'peeraddr',
  'listening socket',
  'host',
  '(?:rediss?|valkeys?|tcp|tls)://',
  '->',
  ' R:',
].join('|');

/** The most telling first. They are compiled when they are first needed. */
const forms = [
  String.raw`(?:^|[\s'"(\[:])(?:unix:/{0,2})?(?<path>/[\w./@-]{1,200}\.sock(?:et)?)(?![\w/]|\.\w)`,
  String.raw`connect E(?:NOENT|ACCES|CONNREFUSED) (?<path>/[\w./@-]{1,200})`,
  // Go names the DNS server behind the name.
  String.raw`\blookup (?<host>${name})(?: on \S{1,60})?: `,
  String.raw`(?:${before})[=:]?[\s'"]{0,3}(?:Unspecified)?/?(?:${host})${resolved}${port}`,
  String.raw`\b(?:host|address)['"]?[=:] ?['"]?(?:${host})['"]?,\s{0,20}['"]?port['"]?[=:] ?(?<port>\d{1,5})\b`,
  String.raw`(?:\('|for ")(?:${host})(?:', |" port )(?<port>\d{1,5})\b`,
  String.raw`(?<![\w.:-])(?:\[(?<bracketed>${ipv6})\]|` +
    String.raw`(?<host>(?![\w.-]{1,250}\.(?:[cm]?[jt]s|py|rb|go|php|java|cs|exs?|rs|c):)${name}))` +
    String.raw`${resolved}:(?<port>2?63[78]\d)\b`,
  String.raw`(?<![\w.:-])(?<host>${ipv4}|localhost):(?<port>[12]?\d{2,4})\b`,
  '(?:ENOTFOUND|EAI_AGAIN|UnknownHostException:(?! (?:failed|no such|unable))|getaddrinfo for|' +
    String.raw`resolve(?: the address of)? (?=')|host name (?=\x60)) ?['\x60]?(?:${host})(?![\w:/-])`,
];
/** The first forms are those of a path. */
const pathForms = 2;
const patterns: RegExp[] = [];

/** Removes everything before an `@` in an address: it may be credentials, whatever it looks like. */
const withoutLogins = (text: string): string =>
  text.includes('@') ? text.replace(/:\/\/[^\s"']{0,500}@/g, '://').replace(/(?<=\s)[^\s@/]{1,500}@/g, '') : text;

export function addressIn(whole: string): ErrorAddress | null {
  const text = withoutLogins(whole)
    .replace(/::ffff:(?=\d{1,3}\.)/g, '')
    .replace(/(?<=listening socket )(?:\*|0\.0\.0\.0|::\*)(?=:)/, '127.0.0.1');
  // Most forms have a digit, and all others have one of these words.
  if (!/\d|\.sock|connect E|lookup|ENOTFOUND|EAI_|UnknownHost|getaddrinfo|resolve|host name/.test(text)) return null;
  for (const [index, form] of forms.entries()) {
    // Trying every form on every line would take most of the time.
    if (index < pathForms && !text.includes('/')) continue;
    patterns[index] ??= new RegExp(form, 'i');
    const { path, bracketed, host = bracketed, port } = patterns[index].exec(text)?.groups ?? {};
    if (path !== undefined) return { path };
    if (host === undefined || /^\d+$/.test(host) || Number(port) > 65_535) continue;
    return { host, port: port === undefined ? null : Number(port) };
  }
  return null;
}

/** `cache:6379`, `[::1]:6379`, `cache` or `/run/redis.sock`. */
export function errorAddressText(address: ErrorAddress): string {
  if ('path' in address) return address.path;
  const shown = address.host.includes(':') ? `[${address.host}]` : address.host;
  return address.port === null ? shown : `${shown}:${address.port}`;
}
