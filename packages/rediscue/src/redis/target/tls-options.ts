import { parseAddress } from '../../common/network/address.ts';
import type { Endpoint, Target } from './types.ts';

/** The options with which redis-cli reaches a server over TLS. */
export function tlsOptions({ tls }: Target, { host }: Pick<Endpoint, 'host'>): string[] {
  if (tls === null) return [];
  // TLS has no server name for an IP address.
  const isAddress = /^[\d.]+$|:/.test(host);
  const option = (name: string, value: string | null) => (value === null ? [] : [name, value]);
  return [
    '--tls',
    ...option('--sni', tls.serverName ?? (isAddress ? null : host)),
    ...option('--cacert', tls.authorityFile ?? tls.extraAuthorityFile),
    ...option('--cert', tls.certificateFile),
    ...option('--key', tls.keyFile),
    ...(tls.insecure ? ['--insecure'] : []),
  ];
}

/** The same for a server that is named as `HOST:PORT`. */
export const tlsOptionsAt = (target: Target, server: string): string[] =>
  tlsOptions(target, { host: parseAddress(server)?.host ?? server });
