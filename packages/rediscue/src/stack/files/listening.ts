import type { Directive } from './directives.ts';

/**
 * The directives for a server's port: in plain text, or only with TLS. With TLS it also uses TLS to connect to the
 * other members, with the same certificate.
 */
export const listening = (port: number, tls: boolean): Directive[] =>
  tls
    ? [
        ['port', '0'],
        ['tls-port', String(port)],
        // Relative to the member's working folder.
        ['tls-cert-file', '../../tls/server.crt'],
        ['tls-key-file', '../../tls/server.key'],
        ['tls-ca-cert-file', '../../tls/ca.crt'],
        // Clients need a password anyway. A client certificate is optional.
        ['tls-auth-clients', 'optional'],
        ['tls-replication', 'yes'],
      ]
    : [['port', String(port)]];

/** Removes the TLS lines that `listening` wrote. A server that was built without TLS refuses them. */
export const withoutTls = (text: string): string => text.replace(/^tls-.*\n/gm, '');
