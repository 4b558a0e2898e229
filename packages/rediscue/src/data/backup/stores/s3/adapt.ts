import type { S3Client } from '@aws-sdk/client-s3';

/** An error with which a service asks for a request in another form. */
interface Refusal {
  name?: string;
  code?: string;
  /** The region of the bucket, in the text of the answer. */
  Region?: string;
  $metadata?: { httpStatusCode?: number };
  $response?: { headers?: Record<string, string> };
}

/** Alibaba's and Tencent's answers to a bucket in the path. */
const wantsHostStyle = ['SecondLevelDomainForbidden', 'PathStyleDomainForbidden'];

/**
 * Repeats a request that was refused for its region, or for the place of the bucket's name, as the service wants it.
 * The client keeps what it learned, so no later request is sent twice. The SDK itself follows a redirect to another
 * region only, and again for each part of an upload.
 */
export function adaptToAnswers(client: S3Client): void {
  const { config } = client;
  client.middlewareStack.add(
    (next) => async (args) => {
      const region = await config.region();
      const isPathStyle = config.forcePathStyle === true;
      try {
        return await next(args);
      } catch (error) {
        const refusal = error as Refusal;
        const wanted = regionWantedBy(refusal);
        const isOtherStyle = isPathStyle
          ? wantsHostStyle.includes(refusal.name ?? '')
          : // No name service knows the bucket as a host of this endpoint.
            config.isCustomEndpoint === true && refusal.code === 'ENOTFOUND';
        if (wanted !== undefined && wanted !== region) config.region = async () => wanted;
        else if (isOtherStyle) config.forcePathStyle = !isPathStyle;
        else throw error;
        return next(args);
      }
    },
    { step: 'initialize', name: 'adaptToAnswers', priority: 'high' },
  );
}

function regionWantedBy({ name, Region, $metadata, $response }: Refusal): string | undefined {
  const status = $metadata?.httpStatusCode;
  // An answer to HEAD has no text, so no name.
  const isAboutRegion =
    status === 301 || (status === 400 && (name === 'AuthorizationHeaderMalformed' || Region === undefined));
  const region = $response?.headers?.['x-amz-bucket-region'] ?? Region;
  return isAboutRegion && region !== undefined && /^[a-z0-9-]+$/i.test(region) ? region : undefined;
}
