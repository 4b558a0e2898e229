import { checkServerIdentity, type DetailedPeerCertificate, type TLSSocket } from 'node:tls';
import type { TlsFact } from '../../../../facts/index.ts';
import type { TlsFiles } from '../../../../redis/target/index.ts';

type Certificate = NonNullable<TlsFact['certificate']>;

export type CertificateCheck = Pick<
  TlsFact,
  'certificate' | 'verifyError' | 'nameMismatch' | 'issuerTrusted' | 'verificationOff'
> & {
  /** The application's own client would continue. */
  accepted: boolean;
};

const dateErrors = new Set(['CERT_HAS_EXPIRED', 'CERT_NOT_YET_VALID']);

/** Checks the server's certificate. Each fault is separate: dates, issuer and name. */
export function judgeCertificate(
  socket: TLSSocket,
  serverName: string,
  files: TlsFiles,
  isAuthority: (fingerprint: string) => boolean,
): CertificateCheck {
  const peer = socket.getPeerCertificate(true);
  if (Object.keys(peer).length === 0)
    return {
      certificate: null,
      verifyError: null,
      nameMismatch: false,
      issuerTrusted: null,
      verificationOff: files.insecure,
      accepted: files.insecure,
    };
  const certificate = certificateFact(peer);
  if (files.insecure)
    return {
      certificate,
      verifyError: null,
      nameMismatch: false,
      issuerTrusted: null,
      verificationOff: true,
      accepted: true,
    };
  // Node.js types it as an Error, but it is mostly the code alone.
  const error = socket.authorizationError as NodeJS.ErrnoException | string | null;
  const verifyError = error ? String((error as NodeJS.ErrnoException).code ?? error) : null;
  const nameMismatch = !files.anyName && checkServerIdentity(serverName, peer) !== undefined;
  return {
    certificate,
    verifyError,
    nameMismatch,
    issuerTrusted: issuerTrusted(peer, verifyError, isAuthority),
    verificationOff: false,
    accepted: verifyError === null && !nameMismatch,
  };
}

/** The certificate that the server presented, unverified. */
export function certificateOfPeer(socket: TLSSocket): Certificate | null {
  const peer = socket.getPeerCertificate(true);
  return Object.keys(peer).length === 0 ? null : certificateFact(peer);
}

/** OpenSSL reports only one error, and a wrong date hides an unknown issuer. Then the end of the chain decides. */
function issuerTrusted(
  peer: DetailedPeerCertificate,
  verifyError: string | null,
  isAuthority: (fingerprint: string) => boolean,
): boolean | null {
  if (verifyError === null) return true;
  if (!dateErrors.has(verifyError)) return false;
  let link: DetailedPeerCertificate | undefined = peer;
  for (let depth = 0; link && depth < 16; depth += 1) {
    if (isAuthority(link.fingerprint256)) return true;
    if (link.issuerCertificate === link) return false;
    link = link.issuerCertificate;
  }
  return false;
}

function certificateFact(peer: DetailedPeerCertificate): Certificate {
  return {
    subject: distinguishedName(peer.subject),
    issuer: distinguishedName(peer.issuer),
    validFrom: isoDate(peer.valid_from),
    validTo: isoDate(peer.valid_to),
    altNames: (peer.subjectaltname ?? '').split(', ').filter((name) => name !== ''),
    selfSigned:
      peer.issuerCertificate === peer ||
      (peer.issuerCertificate?.fingerprint256 !== undefined &&
        peer.issuerCertificate.fingerprint256 === peer.fingerprint256),
  };
}

function distinguishedName(name: object): string {
  return Object.entries(name)
    .map(([key, value]) => `${key}=${Array.isArray(value) ? value.join('+') : String(value)}`)
    .join(', ');
}

function isoDate(text: string): string {
  const time = Date.parse(text);
  return Number.isNaN(time) ? text : new Date(time).toISOString();
}
