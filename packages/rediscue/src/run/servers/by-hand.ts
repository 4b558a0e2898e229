import { parseAddress } from '../../common/network/address.ts';
import { pastable, quoted } from '../../common/text/quoted.ts';
import { adminWithPassword } from '../../redis/target/admin.ts';
import { render, type Target } from '../../redis/target/index.ts';
import { tlsOptions } from '../../redis/target/tls-options.ts';

/** A command of a step, as a person would type it. A step doesn't know its target, so `withTls` completes it. */
export const redisCli = (server: string, ...words: string[]): string =>
  ['redis-cli', addressOptions(server), ...words.map(pastable)].join(' ');

/** The same for advice, with all that it needs to get in. */
export const redisCliFor = (target: Target, server: string, ...words: string[]): string =>
  redisCli(server, ...loginOptions(server, target), ...words);

/** The same for a Sentinel, which may have credentials of its own. */
export function redisCliForSentinel(target: Target, sentinel: string, ...words: string[]): string {
  const { sentinelCredentials: admin } = target;
  return redisCliFor(admin === null ? target : { ...target, admin }, sentinel, ...words);
}

/** The TLS options that are the same for all servers of a target: an IP address has no server name. */
export const sharedTlsOptions = (target: Target): string[] => tlsOptions(target, { host: '0.0.0.0' });

/** Adds `sharedTlsOptions` and the server's name to each `redisCli` in a line. */
export function withTls(line: string, shared: readonly string[]): string {
  return line.replace(/\bredis-cli -h ('[^']*'|\S+) -p \d+\b(?! --tls)/g, (start, host: string) => {
    const name = shared.includes('--sni') || /^'?[\d.]+'?$|:/.test(host) ? [] : ['--sni', host];
    return [start, ...shared.map(quoted), ...name].join(' ');
  });
}

/** A command that ends in a secret, so that no list of processes shows it. */
export const redisCliWithPassword = (server: string, before: string, ...words: string[]): string =>
  `printf '${before}%s' "$NEW_PASSWORD" | ${redisCli(server, '-x', ...words)}`;

/** The options with which redis-cli gets in as a run does. REDISCLI_AUTH stays free for the app's password. */
export function loginOptions(server: string, target: Target): string[] {
  const admin = adminWithPassword(target);
  const user = (admin ?? target.fact).username ?? 'default';
  const host = parseAddress(server)?.host ?? server;
  return [
    ...(server.startsWith('/') ? [] : tlsOptions(target, { host })),
    ...(user === 'default' ? [] : ['--user', user]),
    ...(admin === null || admin.password === target.credentials.password ? [] : ['--askpass']),
  ];
}

function addressOptions(server: string): string {
  if (server.startsWith('/')) return `-s ${quoted(server)}`;
  const { host, port } = parseAddress(server) ?? { host: server, port: 6379 };
  return `-h ${quoted(host)} -p ${port}`;
}

/** A target as a person names it: the password comes from the environment, and may have any characters here. */
export const typedTarget = (name: string): string => name.replace(/\/\/.*@/s, '//');

/** The same for something that concerns all of its databases. */
export const wholeTarget = ({ fact }: Target): string =>
  typedTarget(
    render({ ...fact, scheme: fact.name.slice(0, fact.name.indexOf('://')), password: null, database: null }),
  );
