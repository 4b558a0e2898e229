/**
 * Describes an error. An unknown reply is described by its name and status, never by its text, which repeats requests.
 * `right` is the permission that the account needs.
 */
export function describeS3Error(error: unknown, right: string): string {
  if (!(error instanceof Error)) return 'an unknown error';
  const { code, $metadata } = error as Error & { code?: unknown; $metadata?: { httpStatusCode?: number } };
  for (const name of [error.name, code])
    if (typeof name === 'string' && Object.hasOwn(reasons, name)) return reasons[name] ?? name;
  const status = $metadata?.httpStatusCode;
  // An answer to HEAD has no name, only a status.
  if (error.name === 'AccessDenied' || (status === 403 && /^(Unknown|Forbidden|403)/.test(error.name)))
    return `these credentials aren't allowed to do this (${right})`;
  return `${typeof code === 'string' ? code : error.name}${status === undefined ? '' : ` (HTTP ${status})`}`;
}

const anotherRegion = 'it wants another region. Set AWS_REGION, or region in ~/.aws/config';

const reasons: Record<string, string> = {
  InvalidAccessKeyId: 'the access key is unknown',
  SignatureDoesNotMatch: 'the secret access key is wrong',
  AuthorizationHeaderMalformed: anotherRegion,
  InvalidRegionName: anotherRegion,
  ExpiredToken: 'the credentials have expired',
  InvalidToken: 'the session token is invalid',
  RequestTimeTooSkewed: "this machine's clock is wrong",
  CredentialsProviderError:
    'no credentials found. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use a profile in ~/.aws',
  PreconditionFailed: 'it was replaced in the meantime',
  BadDigest: 'the data was damaged on the way',
  SlowDown: 'too many requests',
  EntityTooLarge: 'the object is too large',
  QuotaExceeded: 'its quota is used up',
  XMinioStorageFull: 'its disk is full',
  InternalError: 'the service has an internal error, often a full disk. Its log says more',
  InvalidObjectState: 'the file was moved to an archive such as Glacier. Restore it in the bucket first',
  ECONNREFUSED: 'nothing is running at the endpoint',
  ENOTFOUND: "the endpoint's host name is unknown",
  EAI_AGAIN: "the name server doesn't answer",
  ECONNRESET: 'the connection was lost',
  TimeoutError: "it doesn't answer",
  ETIMEDOUT: "it doesn't answer",
  CERT_HAS_EXPIRED: 'its certificate has expired',
  DEPTH_ZERO_SELF_SIGNED_CERT: "its certificate isn't trusted. Set NODE_EXTRA_CA_CERTS to the file of its authority",
  SELF_SIGNED_CERT_IN_CHAIN: "its certificate isn't trusted. Set NODE_EXTRA_CA_CERTS to the file of its authority",
  UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    "its certificate isn't trusted. Set NODE_EXTRA_CA_CERTS to the file of its authority",
};
