import { createHash, createHmac } from 'node:crypto';
import type { FakeRequest } from '../json-server.fixture.ts';

export const keys = {
  AWS_ACCESS_KEY_ID: 'AKIAIOSFODNN7EXAMPLE',
  AWS_SECRET_ACCESS_KEY: 'wJalrXUtnFEMIK7MDENGbPxRfiCYEXAMPLEKEY',
};
export const accountId = '123456789012';

/** AWS refuses a call with an error document. */
export class Refusal extends Error {
  readonly code: string;
  readonly status: number;
  constructor(code: string, message: string, status = 400) {
    super(message);
    this.code = code;
    this.status = status;
  }
}

const hash = (data: string): string => createHash('sha256').update(data).digest('hex');
const hmac = (key: string | Buffer, data: string): Buffer => createHmac('sha256', key).update(data).digest();

const credential = String.raw`(\w+)/(\d+)/([\w-]+)/([\w-]+)/aws4_request`;
const authorizationHeader = new RegExp(
  String.raw`^AWS4-HMAC-SHA256 Credential=${credential}, SignedHeaders=([\w;-]+), Signature=(\w+)$`,
);

/** The scope of a signature (Signature Version 4), which has to be right. */
export function signedFor({ headers, method, url, body }: FakeRequest): { region: string; service: string } {
  const [, id, date = '', region = '', service = '', names = '', signature] =
    authorizationHeader.exec(headers.authorization ?? '') ?? [];
  if (id === undefined) throw new Refusal('MissingAuthenticationToken', 'Missing Authentication Token', 403);
  if (id !== keys.AWS_ACCESS_KEY_ID)
    throw new Refusal('InvalidClientTokenId', 'The security token included in the request is invalid.', 403);
  const signed = names.split(';');
  if (!signed.includes('host') || !signed.includes('x-amz-date'))
    throw new Refusal('IncompleteSignature', 'host and x-amz-date have to be signed', 403);
  const canonical = [
    method,
    url.pathname,
    [...url.searchParams]
      .map((pair) => pair.map(encodeURIComponent).join('='))
      .toSorted()
      .join('&'),
    ...signed.map((name) => `${name}:${`${headers[name]}`.trim().replace(/ +/g, ' ')}`),
    '',
    names,
    hash(body),
  ].join('\n');
  const scope = `${date}/${region}/${service}/aws4_request`;
  const key = [date, region, service, 'aws4_request'].reduce<string | Buffer>(
    hmac,
    `AWS4${keys.AWS_SECRET_ACCESS_KEY}`,
  );
  const wanted = hmac(key, ['AWS4-HMAC-SHA256', headers['x-amz-date'], scope, hash(canonical)].join('\n'));
  if (wanted.toString('hex') !== signature)
    throw new Refusal('SignatureDoesNotMatch', 'The request signature we calculated does not match', 403);
  return { region, service };
}
