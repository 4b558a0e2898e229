import { isEndpoint } from '../../../../common/aws/profile.ts';
import { storeErrors } from '../errors.ts';
import { isName } from '../object-name.ts';

/** A parsed bucket address. Missing parts come from the environment and from the files of the usual clients. */
export interface BucketAddress {
  bucket: string;
  /** Empty, or ends in `/`. */
  prefix: string;
  endpoint: string | undefined;
  region: string | undefined;
  /** Whether the bucket is in the path, or in the host's name. */
  style: 'path' | 'host' | undefined;
}

const settings = ['endpoint', 'region', 'style'];

/**
 * `s3://bucket/prefix?endpoint=https://…&region=…&style=path|host`. Throws `store/bad-address`, never with credentials
 * from the text.
 */
export function parseBucketAddress(text: string): BucketAddress {
  const refuse = (why: string) => storeErrors.badAddress({ why });
  if (text.includes('@'))
    throw refuse('its address has an @. Put credentials into the environment instead (AWS_ACCESS_KEY_ID, AWS_PROFILE)');
  const [, bucket = '', path = '', query = ''] = /^s3:\/\/([^/?#]*)(?:\/([^?#]*))?(?:\?([^#]*))?$/i.exec(text) ?? [];
  if (!/^[a-z0-9][a-z0-9._-]{1,61}[a-z0-9]$/i.test(bucket))
    throw refuse('s3:// has to be followed by the name of a bucket');
  const prefix = path.replace(/^\/+|\/+$/g, '');
  if (prefix !== '' && !isName(prefix))
    throw refuse('the path in the bucket can only have letters, digits and ._=+-, and no part can start with a dot');
  const values = new URLSearchParams(query);
  const stranger = values.keys().find((name) => !settings.includes(name));
  if (stranger !== undefined) throw refuse(`its address can only set ${settings.join(', ')}`);
  const [endpoint, region, style] = settings.map((name) => values.get(name) ?? undefined);
  if (endpoint !== undefined && !isEndpoint(endpoint))
    throw refuse('its endpoint has to be https://HOST or http://HOST:PORT');
  if (style !== undefined && style !== 'path' && style !== 'host') throw refuse('its style has to be path or host');
  return { bucket, prefix: prefix === '' ? '' : `${prefix}/`, endpoint, region, style };
}
