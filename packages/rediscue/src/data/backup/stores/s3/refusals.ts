/** The SDK's error for a failed request. */
interface Failure {
  name?: string;
  $metadata?: { httpStatusCode?: number };
}

export const statusOf = (error: unknown): number | undefined => (error as Failure | null)?.$metadata?.httpStatusCode;

/** There is an object of that name, or another one is being put right now. */
export const isTaken = (error: unknown): boolean =>
  statusOf(error) === 412 || (error as Failure | null)?.name === 'ConditionalRequestConflict';

/** The account lacks a right. */
export const isForbidden = (error: unknown): boolean => statusOf(error) === 403;

/** The service may not know a header: Backblaze B2 answers 501 to `If-None-Match`, others may answer 400. */
export const mayBeUnknownHeader = (error: unknown): boolean => [400, 501].includes(statusOf(error) ?? 0);

/** The service is busy or can't be reached, and may take the same request later. */
export function isTransient(error: unknown): boolean {
  const status = statusOf(error);
  return status === undefined
    ? typeof (error as { code?: unknown }).code === 'string' || (error as Failure).name === 'TimeoutError'
    : status === 429 || (status >= 500 && status !== 501);
}
